#!/bin/sh
# java-image.sh JAVA_HOME IMAGE [PROGRAM...]: a container image of this machine's Java, the given
# programs, and the libraries that they and the native parts of servers need. Nothing is pulled
# from a registry.
set -eu
java=$1
image=$2
shift 2

needed() {
  {
    find "$java" -type f \( -name '*.so' -o -name java \) -exec ldd {} + 2>/dev/null
    for program; do echo "$program" && ldd "$program"; done
  } |
    awk '{ for (i = 1; i <= NF; i++) if ($i ~ /^\// && $i !~ /:$/) print $i }'
  # hands back what another image has written into a home
  echo /bin/chown
  # what native parts of servers are linked with
  for library in libstdc++.so.6 libgcc_s.so.1 libm.so.6 libpthread.so.0 libdl.so.2 librt.so.1; do
    /sbin/ldconfig -p | awk -v name="$library" '$1 == name { print $NF; exit }'
  done
}

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
mkdir -p "$folder/tmp"
chmod 1777 "$folder/tmp"
needed "$@" | grep -v "^$java/" | sort -u >"$folder/files"
# links are followed: the image has no packages to which they could lead
tar -chf - --hard-dereference --exclude=jmods --exclude=src.zip --exclude=man --exclude=demo \
  -C "$folder" tmp -C / "$java" -T "$folder/files" 2>/dev/null |
  docker import --change "ENV JAVA_HOME=$java" - "$image" >/dev/null
