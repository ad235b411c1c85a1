# shellcheck shell=bash
# Assigns each suite to a tier of scripts/test. A suite is a Swift test target, or one suite of LabTests.
# A suite that no table names runs in --lab.

# The tier --long; the default tier is its quick tests outside LabTests.
# Add a suite only if load cannot fail it, apart from its tests with the trait `.timed`.
allow_list=(
    BylinedTests ClientTests CommandTests DiscoveryTests DoctorTests DocumentsTests FoldersTests HooksTests LanguageServerTests
    LocalAPITests LogindTests ManualTests NewsroomTests NotificationsTests DaemonTests ReduxTests ReleaseTests
    LanguagesTests PairingTests
    ReplicationTests SeatsTests SimulatorTests StorageTests TidyTests TransportTests VocabularyTests WebTests WireTests
    LabTests.LabSuite/Upgrades LabTests.LabSuite/UpgradedGuestsAndConflicts
)

# The suites of LabTests that only --all runs.
release_suites=(
    # They install the shipped programs.
    Package SystemService
    # They need a server, or the whole machine.
    FileServer OfficeOnSMB Metrics ManyTabs GatewayBehindProxy
    # Slow variants of the network.
    SecondSite SecondSiteQuorum HomeOffices HomeOfficesQuorum Firewalls Snooping DoctorFirewallTools KillSwitch
    # LibreOffice in its other formats, dialogs and faults.
    OfficeVariants
)

# The suites that --all runs in scripts/release/debian13.
debian13_suites() { echo OfficeHandover OfficeSafety OfficeVariants OfficeDesktops DesktopPrograms Package; }

# is_among WORD OTHER...
is_among() { [[ " ${*:2} " == *" $1 "* ]]; }

# These suites load every core, or LibreOffice must save in them within the 5 s of a hand-over.
runs_alone() {
    is_among "${1#*/}" Contract ManyTabs FileServer OfficeHandover OfficeOnSMB OfficeSafety OfficeVariants Package \
        VSCode
}

mostly_waits() {
    is_among "${1%%.*}" LabTests LocalAPITests HooksTests NotificationsTests LogindTests WebTests \
        || has_timed_tests "$1"
}

has_timed_tests() {
    is_among "${1#*/}" DiscoveryTests TransportTests Upgrades \
        || grep -rqsE --include='*.swift' '(^|[ (])\.timed\b' Tests/*/"$1"
}

all_subjects() { find "${root:?}/Tests/System/LabTests" -mindepth 2 -name '*Tests.swift' -printf '%P\n' | cut -d/ -f1 | sort -u; }

# subject_named WORD: prints the subject with this name in any letter case.
subject_named() {
    all_subjects | grep -ixF -- "$1" || die "'$1' is not a subject: choose from $(all_subjects | xargs)" 64
}

# subject_of SUITE: prints the subject under which --lab runs it.
subject_of() {
    local subject=
    case $1 in
        LabTests.*)
            subject=$(grep -lE "^(    )?(@Suite.* )?struct ${1##*[./]}\b" Tests/System/LabTests/*/*Tests.swift \
                | awk -F / 'NR == 1 { print $4 }') || true
            ;;
        DiscoveryTests | TransportTests | WireTests) subject=Network ;;
        LanguageServerTests | LogindTests | NotificationsTests) subject=Desktop ;;
        DoctorTests) subject=Doctor ;;
        DocumentsTests | FoldersTests) subject=Folders ;;
        ReleaseTests | StorageTests) subject=Installation ;;
        NewsroomTests | ReplicationTests | SimulatorTests) subject=Locks ;;
        PairingTests | SeatsTests) subject=Members ;;
    esac
    echo "${subject:-Interfaces}"
}

# is_in_tier SUITE TIER [SUBJECT...]
is_in_tier() {
    local suite=$1
    # It needs programs that only Debian 13 has.
    [[ $suite != */OfficeDesktops ]] || return 1
    case $2 in
        default | quick) [[ $suite != LabTests.* ]] && is_among "$suite" "${allow_list[@]}" ;;
        long) is_among "$suite" "${allow_list[@]}" ;;
        lab)
            if is_among "${suite#*/}" "${release_suites[@]}"; then return 1; fi
            if is_among "$suite" "${allow_list[@]}" && ! has_timed_tests "$suite"; then return 1; fi
            is_among "$(subject_of "$suite")" "${@:3}"
            ;;
        all) return 0 ;;
    esac
}

# left_out_by TIER: describes the tests of the other tiers.
left_out_by() {
    case $1 in
        quick) echo 'the earlier releases, the demo, the canaries, and the tiers --lab and --all' ;;
        default) echo 'the slow and long tests, most seeds and the earlier releases (all in --long), --lab and --all' ;;
        long) echo "the tiers --lab ($(all_subjects | xargs)) and --all" ;;
        lab) echo 'the tier --long, and the suites that need --all' ;;
    esac
}

# Reads the names of tests, and prints their suites. Those with the most tests come first.
suites_of() {
    sed -nE 's#^(LabTests[.]\w+/\w+)/.*#\1#p; t; s#^(LabTests[.]\w+|\w+)[./(].*#\1#p' \
        | sort | uniq -c | sort -rn | awk '{ print $2 }'
}

# check_allow_list SUITES: fails if a renamed suite has left the tier --long.
check_allow_list() {
    local suite
    for suite in "${allow_list[@]}"; do
        grep -qxF "$suite" <<<"$1" || die "$suite has no tests: correct the allow list in scripts/test.d/tiers.sh"
    done
    echo "${#allow_list[@]} suites"
}
