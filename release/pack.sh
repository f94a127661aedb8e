#!/bin/sh
# pack.sh VERSION NACOS_CLIENT_2_VERSION [--jdks=FOLDER,...]: packs the built checkout into
# target/catamaran-VERSION.tar.gz, with a checksum file. Maven runs it, after listing the libraries.
set -eu
cd "$(dirname "$0")/.."
name=catamaran-$1
jdks=${3:-}
stage=release/target/$name

rm -rf "$stage"
mkdir -p target "$stage/bin" "$stage/libexec/server" "$stage/libexec/tool" "$stage/share/man/man1" \
    "$stage/share/bash-completion/completions" "$stage/share/systemd"
cp catamaran "$stage/bin"
cp -R README.md README.zh-CN.md CHANGELOG.md ARCHITECTURE.md CONTRIBUTING.md SECURITY.md LICENSE NOTICE docs "$stage"
cp --parents release/README.md testcontainers-nacos/README.md testcontainers-it/*.md "$stage"
# the archive has no sources, so a link to one becomes plain text
find "$stage" -name '*.md' | while read -r page; do
    grep -oE '\]\([^):#]+[)#]' "$page" | sed 's/^..//; s/.$//' | sort -u | while read -r target; do
        [ -e "${page%/*}/$target" ] || sed -i -E "s|\\[([^][]*)\\]\\($target(#[^)]*)?\\)|\\1|g" "$page"
    done
done
cp release/*.service "$stage/share/systemd"
cp -R "compat-server/target/compat-server-$1.jar" compat-server/target/lib \
    compat-server/target/classes/jvm.options "$stage/libexec/server"
cp -R "migration-tool/target/migration-tool-$1.jar" migration-tool/target/lib "$stage/libexec/tool"

cp -R release/licenses "$stage/share"
cp LICENSE "$stage/share/licenses/Apache-2.0.txt"
# the class path is for Jackson
"${JAVA_HOME:+$JAVA_HOME/bin/}java" -XX:+UseSerialGC -cp "$(printf '%s:' compat-server/target/lib/jackson-*.jar)" \
    release/Libraries.java "$stage" release/target/libraries.txt "$1" "$2"

# tar stores a library that both need once if it is a hard link
for jar in "$stage"/libexec/server/lib/*.jar; do
    twin=$stage/libexec/tool/lib/${jar##*/}
    if cmp -s "$jar" "$twin"; then ln -f "$jar" "$twin"; fi
done

chmod -R u=rwX,go=rX "$stage"
chmod 755 "$stage/bin/catamaran"
(
    umask 022
    "$stage/bin/catamaran" man --out "$stage/share/man/man1"
    "$stage/bin/catamaran" completion >"$stage/share/bash-completion/completions/catamaran"
)

rm -f target/catamaran-*.tar.gz target/catamaran-*.sha256
tar -cf "release/target/$name.tar" --owner=0 --group=0 -C release/target "$name"
# jars are compressed already
gzip -1 "release/target/$name.tar"
mv "release/target/$name.tar.gz" target
(cd target && sha256sum "$name.tar.gz" >"$name.tar.gz.sha256")

rm -rf target/with-java
IFS=,
for jdk in ${jdks#--jdks=}; do
    bash release/add-java.sh "$stage" "$jdk" target/with-java
done
