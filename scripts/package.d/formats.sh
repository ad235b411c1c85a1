# shellcheck shell=bash disable=SC2154 # scripts/package sets the variables
# The formats of scripts/package. Each packs the staged $tree into $directory, and adds the names of its files
# to $written, the main package last.

summary='serverless article locks for a small newsroom'
description='Byline shows the editors of a small newsroom who is working on which article,
and lets only one of them hold an article at a time. A daemon on each editor'\''s
machine finds the others on the local network.

The daemon starts at login for users who have created or joined a newsroom.'

office_summary="Byline's article locks inside LibreOffice"
office_description="This extension claims a document at the first change, shows who holds it, and
saves it before a hand-over.

With any Python extension, LibreOffice can crash at start if a python3 other
than the system's is first in PATH."

build_tarball() {
    local name
    name=byline-$version-linux-$(uname -m).tar.gz
    tar --create --gzip --file "$directory/$name" --sort=name --owner=0 --group=0 --numeric-owner \
        --mtime "@$SOURCE_DATE_EPOCH" --directory "$scratch" "${tree##*/}"
    written+=("$name")
}

# lay_out DIRECTORY: writes the files that both packages have.
lay_out() {
    DESTDIR=$1 "$tree/install" --prefix /usr
    install -D -m 755 -t "$1/usr/share/byline" "$tree/daemons"
    gzip -9n "$1"/usr/share/man/man?/*
    # One copy of the translations is enough, because a package's paths are fixed.
    local languages=$1/usr/share/nautilus-python/extensions/byline/languages
    rm -r "$languages"
    ln -sr "$1/usr/share/byline/comparison/byline_comparison/languages" "$languages"
}

build_rpm() {
    local files=$scratch/rpm name
    lay_out "$files/layout"
    rpmbuild -bb --quiet --define "_topdir $files" --define "_rpmdir $directory" \
        --define '_build_name_fmt %%{NAME}-%%{VERSION}-%%{RELEASE}.%%{ARCH}.rpm' \
        --define "byline_version $release" --define "byline_release ${REVISION:-1}" \
        --define "byline_layout $files/layout" --define "byline_extension $tree/files/libreoffice" \
        --define "byline_packager $maintainer" \
        --define "byline_date $(LC_ALL=C date -u -d "@$SOURCE_DATE_EPOCH" '+%a %b %d %Y')" \
        --define "byline_summary ${summary^}" --define "byline_description %{expand:$description}" \
        --define "byline_office_summary $office_summary" \
        --define "byline_office_description %{expand:$office_description}" "$data/byline.spec" >&2
    for name in byline-libreoffice byline; do written+=("$name-$release-${REVISION:-1}.$(rpm --eval '%_arch').rpm"); done
}

# pack_deb NAME ARCHITECTURE SUMMARY DESCRIPTION: packs the files in $scratch/NAME. Reads further control
# fields from standard input.
pack_deb() {
    local files=$scratch/$1 documents=$scratch/$1/usr/share/doc/$1
    mkdir -p "$files/DEBIAN"
    install -D -m 644 -t "$documents" "$tree/files/share/doc/byline/copyright"
    gzip -9n >"$documents/changelog.gz" <<CHANGELOG
byline ($version) unstable; urgency=medium

  * Byline $version, built from its git repository. Its log lists the changes.

 -- $maintainer  $(date -R -d "@$SOURCE_DATE_EPOCH")
CHANGELOG
    if [[ -f $data/$1.lintian-overrides ]]; then
        install -D -m 644 "$data/$1.lintian-overrides" "$files/usr/share/lintian/overrides/$1"
    fi
    (cd "$files" && find . -path ./DEBIAN -prune -o -type f -printf '%P\0' | sort -z | xargs -0 md5sum) \
        >"$files/DEBIAN/md5sums"
    {
        printf '%s: %s\n' Package "$1" Version "$version" Architecture "$2" Maintainer "$maintainer" \
            Installed-Size "$(du -sk --exclude=DEBIAN "$files" | cut -f1)" Priority optional
        cat
        printf 'Description: %s\n%s\n' "$3" "$4" | sed '2,$ { s/^$/./; s/^/ /; }'
    } >"$files/DEBIAN/control"
    written+=("${1}_${version}_$2.deb")
    dpkg-deb --root-owner-group --build "$files" "$directory/${written[-1]}" >&2
}

# Prints the packages of the programs' libraries, in the versions that have what they use.
deb_dependencies() {
    mkdir "$scratch/debian"
    touch "$scratch/debian/control"
    # The symbols do not show that the schema has STRICT tables.
    (cd "$scratch" && dpkg-shlibdeps --ignore-missing-info -O byline/usr/bin/byline{,d} 2>"$scratch/warnings") \
        | sed -n 's/libsqlite3-0[^,]*/libsqlite3-0 (>= 3.37)/; s/^shlibs:Depends=//p' \
        || die "could not find the Debian packages of the programs' libraries: $(tail -n 3 "$scratch/warnings")"
}

build_deb() {
    local files=$scratch/byline symbols=$scratch/byline-dbgsym/usr/lib/debug/usr/bin
    local office=$scratch/byline-libreoffice architecture depends name
    architecture=$(dpkg --print-architecture)
    lay_out "$files"
    mv "$files"/usr/share/zsh/{site-functions,vendor-completions}
    # Debian has it in /usr/share/common-licenses.
    rm "$files/usr/share/doc/byline/LICENSE"

    mkdir -p "$symbols" "$office/usr/lib/libreoffice/share/extensions"
    for name in byline bylined; do
        objcopy --only-keep-debug "$files/usr/bin/$name" "$symbols/$name.debug"
        chmod 644 "$symbols/$name.debug"
        objcopy --strip-all --add-gnu-debuglink="$symbols/$name.debug" "$files/usr/bin/$name"
    done
    pack_deb byline-dbgsym "$architecture" 'debug symbols for byline' \
        'The symbol tables of byline and bylined. They turn the addresses in a crash
report into function names.' <<CONTROL
Source: byline
Depends: byline (= $version)
Recommends: binutils
Section: debug
CONTROL

    cp -R "$tree/files/libreoffice" "$office/usr/lib/libreoffice/share/extensions/byline"
    install -D -m 755 "$data/byline-libreoffice.prerm" "$office/DEBIAN/prerm"
    pack_deb byline-libreoffice all "$office_summary" "$office_description" <<CONTROL
Source: byline
Depends: byline (>= $version), libreoffice-core, python3, python3-uno
Enhances: libreoffice-calc, libreoffice-impress, libreoffice-writer
Section: editors
CONTROL

    install -D -m 755 -t "$files/DEBIAN" "$data"/{postinst,prerm,postrm}
    (cd "$files" && find etc -type f -printf '/%p\n' >DEBIAN/conffiles)
    depends=$(deb_dependencies)
    pack_deb byline "$architecture" "$summary" "$description" <<CONTROL
Depends: $depends, dbus-user-session
Recommends: avahi-daemon, python3, xdg-utils
Suggests: byline-libreoffice, jq, python3-nautilus, python3-uno
Section: net
CONTROL
}
