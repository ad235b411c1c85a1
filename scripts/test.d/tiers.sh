# shellcheck shell=bash disable=SC2154 # scripts/test sets the variables
# What each tier of scripts/test runs. Tests/System/pytest.ini describes the marks.

isolated=$root/scripts/test.d/isolated workers=$((2 * $(nproc)))
# Each subject's Swift targets that have tests with the trait `.timed`.
declare -A timed=([Desktop]='LogindTests NotificationsTests' [Folders]=FoldersTests
    [Interfaces]='DaemonTests HooksTests ManualTests' [Network]='DiscoveryTests TransportTests')

is_among() { [[ " ${*:2} " == *" $1 "* ]]; }
all_subjects() { basename -a "$root"/Tests/System/[[:upper:]]*/ | grep -vxE 'Canaries|Packaging'; }
subject_named() {
    [[ $tier == lab ]] || die "'$1' is not an option: put --lab, -k or --filter before it" 64
    all_subjects | grep -ixF -- "$1" || die "'$1' is not a subject: choose from $(all_subjects | xargs)" 64
}

swift_tests() { "${nice[@]}" "$isolated" "$test_build"/*.xctest --testing-library swift-testing --no-parallel "$@"; }
node_tests() { "$isolated" scripts/test.d/node-tests "$@"; }
with_programs() { BYLINE_BIN=${BYLINE_BIN:-$test_build} "$@"; }
pytest() { with_programs "$isolated" /usr/bin/python3 -B -m pytest -c Tests/System/pytest.ini -q "$@"; }
pytest_if_any() { pytest "$@" || (($? == 5)); } # 5: its marks choose no test
simulate() { part "simulate $*" "${nice[@]}" "$test_build/simulate" "$@"; }
targets() { for target in $1; do part "$target" swift_tests --filter "^${target}[.]"; done; }
# What keeps a core busy yields to tests with deadlines. Without those, any other load would starve it.
computing() { nice=(nice -n "$((${BYLINE_TIMED_TESTS:-0} * 19))") && "$@"; }

run_simulators() {
    case $tier in
        default) simulate --mixed --seeds 5; simulate documents --seeds 3 ;;
        quick | long)
            simulate --mixed --seeds 200; simulate documents --seeds 100; simulate documents --conflicts --seeds 15 ;;
        all)
            simulate --mixed --seeds 2000 --coverage=require &
            part 'dependent package' "${nice[@]}" scripts/release/check-dependent-package &
            simulate --planted fast; simulate documents --planted
            simulate documents --seeds 500; simulate documents --conflicts --seeds 100
            wait ;;
    esac
}

run_script_tests() {
    [[ $tier != long ]] || part 'earlier releases' pytest Tests/System/Installation -m long -n "$workers"
    part 'ComparisonTests' pytest Tests/Editing/ComparisonTests --ignore Tests/Editing/ComparisonTests/office
    part 'Packaging' pytest Tests/System/Packaging -m 'not package'
    node_part 'BoardTests' node_tests Tests/Web/BoardTests/*.test.mjs
    node_part 'VSCodeTests' with_programs node_tests Tests/Editing/VSCodeTests/*.test.mjs
    is_among "$tier" long all || return 0
    node_part "the last release's JavaScript tests" "$isolated" node Tests/Web/WebTests/redux/last-release.mjs
}

# Of the Swift targets that compute, the largest takes as long as the rest. Those that mostly wait share four jobs.
run_side_by_side() {
    local target chosen='' busy=() lanes=() count=0 waiting="${timed[*]} LocalAPITests WebTests"
    for subject in "${subjects[@]}"; do chosen+=" ${timed[$subject]:-}"; done
    for target in $(swift_tests --list-tests | cut -d. -f1 | sort | uniq -c | sort -rn | awk '{ print $2 }'); do
        [[ $tier != lab ]] || is_among "$target" "$chosen" || continue
        if is_among "$target" "$waiting"; then lanes[count++ % 4]+=" $target"; else busy+=("$target"); fi
    done
    for lane in "${lanes[@]}"; do targets "$lane" & done
    computing targets "${busy[0]:-}" &
    computing targets "${busy[*]:1}" &
    computing run_simulators &
    is_among "$tier" lab all || run_script_tests &
    if is_among "$tier" default long; then part 'demo' with_programs env PATIENCE=12 scripts/demo; fi
    wait
}

run_subject() {
    part "$1" pytest_if_any "Tests/System/$1" -m "$marks and not alone" -n "$workers"
    part "$1, alone" pytest_if_any "Tests/System/$1" -m "$marks and alone"
    case $1 in
        Interfaces) BYLINE_MODULES_ARE_BUILT=1 part 'DocC' scripts/docs; part 'demo' with_programs scripts/demo ;;
        Desktop) part 'LibreOffice' pytest Tests/Editing/{ComparisonTests/office,LibreOfficeTests} ;;
    esac
}

run_release_steps() {
    run_script_tests
    part 'instructions' scripts/bench instructions
    part 'default tier, plain build' env --unset=BYLINE_TEST_BUILD scripts/test
    if are_installed 'minimal Debian 12'; then part 'Debian 12: demo and default tier' scripts/release/debian12; fi
    if are_installed 'minimal Debian unstable'; then part "Debian's Swift" scripts/release/debian-unstable; fi
    if are_installed 'newest Node'; then
        part 'newest Node' node_tests --node .build/newest/bin/node Tests/Web/{WebTests/redux,BoardTests}/*.test.mjs
    fi
    part 'swift test' env --unset=BYLINE_{BIN,EVERY_RELEASE,{LONG,TIMED}_TESTS} \
        bash -c 'source scripts/lib.sh && swiftpm build && swiftpm test'
    part 'Debian 13' scripts/release/debian13 "$isolated" pytest-3 Tests/System -qm debian13 -o cache_dir=/tmp
    part 'packages' bash -ec 'rm -rf .build/packages; scripts/package .build/packages
        REVISION=2 scripts/package --rpm .build/packages/newer'
    part 'packages, installed' pytest Tests/System/Packaging -m package
    part 'installation from a clone' env --unset=BYLINE_BIN /usr/bin/python3 -B Tests/System/Packaging/from_clone.py
    are_installed 'oldest libraries' || return 0 # those of Ubuntu 22.04
    part 'Python 3.10' "$isolated" .build/oldest/bin/python3 -B Tests/System/Packaging/oldest_python.py
    export LD_PRELOAD=$root/.build/oldest/lib/libsqlite3.so.0
    part 'SQLite 3.37: Swift' swift_tests --filter '^(StorageTests|ReleaseTests)[.]'
    part 'SQLite 3.37: upgrades' pytest Tests/System/Installation/test_upgrades.py -n "$workers"
}

run_tier() {
    run_side_by_side
    if is_among "$tier" default long all; then part 'canaries' pytest Tests/System/Canaries; fi
    for subject in "${subjects[@]}"; do run_subject "$subject"; done
    [[ $tier != all ]] || (run_release_steps)
}
