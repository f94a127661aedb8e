#!/bin/sh
# pack.sh VERSION: packs the built checkout into target/catamaran-VERSION.tar.gz, with a checksum file.
set -eu
cd "$(dirname "$0")/.."
name=catamaran-$1
stage=release/target/$name

rm -rf "$stage"
mkdir -p target "$stage/bin" "$stage/libexec/server" "$stage/libexec/tool" "$stage/share/man/man1" \
    "$stage/share/bash-completion/completions" "$stage/share/systemd"
cp catamaran "$stage/bin"
cp -R README.md README.zh-CN.md ARCHITECTURE.md CONTRIBUTING.md LICENSE docs "$stage"
cp release/*.service "$stage/share/systemd"
cp -R "compat-server/target/compat-server-$1.jar" compat-server/target/lib \
    compat-server/target/classes/jvm.options "$stage/libexec/server"
cp -R "migration-tool/target/migration-tool-$1.jar" migration-tool/target/lib "$stage/libexec/tool"

# tar stores a library that both need once if it is a hard link; RocksDB alone has 60 MB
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
