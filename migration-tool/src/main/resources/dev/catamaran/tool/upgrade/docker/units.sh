# Prints the active or enabled systemd units that start the container named $1.
# shellcheck shell=sh
for file in /etc/systemd/system/*.service; do
    grep -qszE "docker +(run .*--name[= ]+|start( +-[a-z-]+)+ +)$1([^[:alnum:]_.-]|\$)" "$file" || continue
    unit=${file##*/}
    if systemctl -q is-active "$unit" || systemctl -q is-enabled "$unit"; then echo "$unit"; fi
done
