#!/bin/bash
# Makes the images for the container tests without a registry, as archives of "docker save". Each
# verb prints its archive's path, and keeps one that is newer than what it was made from.
#
#   images.sh java CACHE JAVA17
#       localhost/java:17: this machine's shell, tools and curl, and that Java
#   images.sh nacos CACHE DISTRIBUTION NACOS_DOCKER JAVA8
#       localhost/nacos-server:VERSION, a stand-in for the official image. It has the variables, files,
#       folders and entry point that NACOS_DOCKER/build gives that image, but not its Linux.
#   images.sh catamaran CACHE CHECKOUT
#       localhost/catamaran:test, by the checkout's Dockerfile. Needs the archive of the verb java,
#       and a Docker engine.
set -euo pipefail

PROGRAMS="bash dash curl tar gzip grep sed awk find hostname locale getent env cat ls cp mv rm mkdir
    ln chmod touch sleep tr head tail cut sort wc readlink dirname basename date nohup stat id uname
    du df mktemp nice true false test tee timeout sync flock base64 setsid dd sha256sum truncate"
SYSTEM_PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

fail() { echo "images.sh: $*" >&2; exit 1; }
usage() { sed -n '2,/^set /s/^# \?//p' "$0" >&2; exit 2; }

# is_current ARCHIVE SOURCE...
is_current() {
    [ -f "$1" ] && cmp -s "$0" "$1.made-by" && [ -z "$(find "${@:2}" -newer "$1" -print -quit)" ]
}

# Copies the shared libraries that these files need.
add_libraries() {
    { ldd "$@" 2>/dev/null || true; } | grep -oE '(=> |^\s)/(usr/)?lib[^ ]+' | grep -oE '/.*' |
        grep -v /jvm/ | sort -u | xargs cp -L --parents -t "$root"
}

add_system() {
    local name triplet
    mkdir -p "$root"/{etc,home,opt,root,usr/bin,usr/lib,usr/lib64}
    mkdir -m 1777 "$root/tmp"
    ln -s usr/bin usr/lib usr/lib64 "$root"
    for name in $PROGRAMS; do cp -L "$(PATH=/usr/bin:/bin:/usr/sbin:/sbin type -P "$name")" "$root/usr/bin/"; done
    # Nacos's operator starts a server only once its peers answer a ping
    if name=$(type -P ping || type -P busybox); then cp -L "$name" "$root/usr/bin/ping"; fi
    # RocksDB and Netty bring native libraries in their jars, which need these, and so does MySQL 5.7
    triplet=/usr/lib/$(uname -m)-linux-gnu
    cp -L --parents -t "$root" "$triplet"/lib{stdc++.so.6,gcc_s.so.1,m.so.6,dl.so.2,rt.so.1,pthread.so.0,crypt.so.1}
    add_libraries "$root"/usr/bin/*
    tar -C / -c usr/lib/locale/C.utf8 usr/share/zoneinfo | tar -C "$root" -x
    echo 'root:x:0:0::/root:/bin/sh' >"$root/etc/passwd"
    echo 'root:x:0:' >"$root/etc/group"
    echo 'hosts: files dns' >"$root/etc/nsswitch.conf"
}

# add_java FROM TO
add_java() {
    mkdir -p "$root$2"
    (cd "$1" && find -L . -type f ! -name src.zip ! -path './jmods/*' ! -path './docs/*' \
        ! -path './man/*' -print0 | xargs -0 cp -L --parents -t "$root$2")
    add_libraries $(find "$root$2" -name libjvm.so -o -name libzip.so -o -name libjli.so)
}

# save NAME CONFIG: packs the root folder as an image with one layer.
save() {
    tar -C "$root" --owner=0 --group=0 -cf "$work/layer.tar" .
    printf '{"architecture":"%s","os":"linux","config":{%s},"rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}' \
        "$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')" "$2" \
        "$(openssl dgst -sha256 -r "$work/layer.tar" | cut -c1-64)" >"$work/config.json"
    printf '[{"Config":"config.json","RepoTags":["%s"],"Layers":["layer.tar"]}]' "$1" >"$work/manifest.json"
    tar -C "$work" -cf "$work/image.tar" manifest.json config.json layer.tar
}

make_java() {
    # Catamaran's image needs these, and cannot install them without a network
    PROGRAMS+=" nft ip" add_system
    ln -s dash "$root/usr/bin/sh"
    add_java "$1" /opt/java
    save localhost/java:17 "\"Env\":[\"PATH=/opt/java/bin:$SYSTEM_PATH\",\"JAVA_HOME=/opt/java\",\"LANG=C.UTF-8\"]"
}

make_nacos() {
    local distribution=$1 build=$2/build variables home from to
    [ -f "$build/Dockerfile" ] || fail "$2 is no copy of nacos-docker: it lacks build/Dockerfile"
    variables=$(sed -n '/^ENV /,/[^\\]$/p' "$build/Dockerfile" | grep -oE '[A-Z_]+="[^"]*"' | sed 's/"//g; s/\${\?CLASSPATH}\?//; /^PATH=/d')
    variable() { sed -n "s/^$1=//p" <<<"$variables"; }
    home=$root$(variable BASE_DIR)
    add_system
    # the start script needs more than POSIX, which the shells of CentOS and Alpine both give
    ln -s bash "$root/usr/bin/sh"
    add_java "$3" "$(variable JAVA_HOME)"
    ln -s "/usr/share/zoneinfo/$(variable TIME_ZONE)" "$root/etc/localtime"
    variable TIME_ZONE >"$root/etc/timezone"
    tar -C "$root/home" -xzf "$distribution"
    rm -f "$home"/bin/* "$home"/conf/*.{properties,example} "$home/conf/nacos-mysql.sql"
    while read -r _ from to; do install -D "$build/$from" "$home/$to"; done < <(grep '^ADD ' "$build/Dockerfile" | tr -d '\r')
    mkdir -p "$home/logs"
    ln -s /dev/stderr "$home/logs/start.out"
    save "localhost/nacos-server:$version" "\"Env\":[$(sed 's/.*/"&",/' <<<"$variables" | tr -d '\n')\"PATH=$(variable JAVA_HOME)/bin:$SYSTEM_PATH\"],
        \"WorkingDir\":\"$(variable BASE_DIR)\",\"ExposedPorts\":{\"8848/tcp\":{}},
        \"Entrypoint\":$(sed -n 's/^ENTRYPOINT //p' "$build/Dockerfile")"
}

make_catamaran() {
    docker image inspect localhost/java:17 >/dev/null 2>&1 || docker load -i "$cache/java.tar"
    (cd "$1" && tar -c Dockerfile release/docker-entrypoint.sh release/application.properties target/catamaran-*.tar.gz) |
        DOCKER_BUILDKIT=0 docker build --network none --build-arg BASE=localhost/java:17 -t localhost/catamaran:test -
    docker save -o "$work/image.tar" localhost/catamaran:test
}

[ $# -ge 3 ] || usage
verb=$1 cache=$(realpath -m "$2")
shift 2
case $verb in
java) archive=$cache/java.tar sources=("$1/bin/java") ;;
nacos)
    [ $# = 3 ] || usage
    version=$(basename "$1" .tar.gz)
    version=${version#nacos-server-}
    archive=$cache/nacos-$version.tar sources=("$1" "$2/build")
    ;;
catamaran)
    archive=$cache/catamaran.tar
    sources=("$1"/{Dockerfile,release/docker-entrypoint.sh,release/application.properties} "$1"/target/catamaran-*.tar.gz)
    ;;
*) usage ;;
esac
mkdir -p "$cache"
exec 9>"$archive.lock"
flock 9
if ! is_current "$archive" "${sources[@]}"; then
    work=$(mktemp -d -p "$cache") root=$work/root
    trap 'rm -rf "$work"' EXIT
    "make_$verb" "$@" >&2
    mv "$work/image.tar" "$archive"
    cp "$0" "$archive.made-by"
fi
echo "$archive"
