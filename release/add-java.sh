#!/bin/bash
# add-java.sh RELEASE-FOLDER JDK OUT: packs an unpacked release with the runtime of a JDK or JRE into
# OUT/NAME-linux-PROCESSOR.tar.gz, with a checksum file. The JDK never runs, so it may be for another
# processor than this machine's. All of its modules stay, because Nacos 3.x may run on it.
set -euo pipefail
export LC_ALL=C
release=$1 jdk=$2 out=$3
name=${release##*/}

# That of CentOS 7.
GLIBC=2.17
# Every host that runs an RPM or Debian package manager has zlib.
SYSTEM_LIBRARIES='lib(c|m|dl|rt|pthread|z)\.so\.[0-9]+|ld-linux.*'
# Only desktop programs and debuggers load these, and they need further libraries.
OPTIONAL='lib(awt_xawt|jawt|splashscreen|jsound|fontmanager|freetype|harfbuzz|javajpeg|lcms|saproc)\.so'

refuse() {
    echo "$jdk cannot be packed: $1. Use a JDK or JRE that needs only glibc $GLIBC, such as Temurin's." >&2
    exit 1
}

property() { sed -n "s/^$1=\"\(.*\)\"/\1/p" "$jdk/release"; }

command -v readelf >/dev/null || { echo "packing a Java needs readelf: install binutils" >&2; exit 1; }
[[ -f $jdk/release && -f $jdk/bin/java ]] || refuse "it is no folder with the files release and bin/java"
[[ $(property JAVA_VERSION) =~ ^(1[7-9]|[2-9][0-9]) ]] || refuse "it is Java $(property JAVA_VERSION), and not 17 or later"
case $(property OS_NAME)/$(property OS_ARCH) in
Linux/x86_64 | Linux/amd64) processor=x64 ;;
Linux/aarch64) processor=aarch64 ;;
*) refuse "it is for $(property OS_NAME) on $(property OS_ARCH), and not for Linux on x86-64 or ARM64" ;;
esac

while IFS= read -r file; do
    [[ ! ${file##*/} =~ ^$OPTIONAL$ ]] || continue
    needs=$(readelf -WV "$file" | { grep -oE 'GLIBC_[0-9.]+' || true; } | cut -d_ -f2 | sort -V | tail -n 1)
    printf '%s\n' "$needs" $GLIBC | sort -CV || refuse "${file#"$jdk"/} needs glibc $needs"
    for library in $(readelf -Wd "$file" | sed -n 's/.*(NEEDED).*\[\(.*\)]/\1/p'); do
        [[ $library =~ ^($SYSTEM_LIBRARIES)$ || -e $jdk/lib/$library || -e $jdk/lib/server/$library ]] ||
            refuse "${file#"$jdk"/} needs $library, which old hosts may lack"
    done
done < <(echo "$jdk/bin/java"; find -L "$jdk/lib" -type f -name '*.so' | sort)

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp -a "$release" "$work/$name"
java=$work/$name/libexec/java
mkdir -p "$java" "$out"
for part in bin conf legal lib release NOTICE; do
    [ ! -e "$jdk/$part" ] || cp -RL "$jdk/$part" "$java"
done
rm -f "$java"/lib/{src.zip,ct.sym} "$java"/lib/server/classes_*.jsa
chmod -R u=rwX,go=rX "$java"

archive=$name-linux-$processor.tar.gz
[ ! -e "$out/$archive" ] || refuse "$out/$archive exists, so another JDK is for the same processor"
tar -czf "$work/$archive" --owner=0 --group=0 -C "$work" "$name"
mv "$work/$archive" "$out"
(cd "$out" && sha256sum "$archive" >"$archive.sha256")
echo "packed $out/$archive with Java $(property JAVA_VERSION)"
