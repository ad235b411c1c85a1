# shellcheck shell=bash
# Runs the parts of scripts/test, and reports their results. Parts are jobs, so they record these in files.

# Prints the commit, or nothing if the checkout differs from it.
clean_commit() {
    local changes
    changes=$(git --no-optional-locks status --porcelain --untracked-files=normal 2>/dev/null) || return 0
    [[ $changes ]] || git rev-parse --quiet --verify HEAD || true
}

# begin_parts TIER RESUMES PATTERN: the last two are empty to run every part.
begin_parts() {
    resumes=$2 pattern=$3
    commit=$(clean_commit)
    [[ $commit || ! $resumes ]] \
        || die '--resume needs a git checkout without uncommitted changes: commit them, or omit --resume' 64
    # A part of the same name runs other tests in another tier, and fewer without root.
    passes=${root:?}/.build/passed/${commit:-uncommitted}/$1-$EUID
    logs=$(mktemp -d)
    failures=$root/.build/failures/$(date +%Y%m%d-%H%M%S)
    started_jobs=()
    touch "$logs"/{passed,failed,unrun,skipped,causes,chosen}
    trap clean_up EXIT
    trap 'exit 130' INT TERM
}

# A run that crashed or was interrupted has ended neither its jobs nor its labs.
clean_up() {
    local job lab machine
    for job in $(jobs -p); do kill -- "-$job" 2>/dev/null || true; done
    for lab in "/tmp/byline-lab-$LAB_NAME"{,[a-z]*}; do
        [[ ! -d $lab ]] || LAB_NAME=${lab#/tmp/byline-lab-} scripts/lab down || true
    done
    for machine in "/tmp/byline-machine-$LAB_NAME"{,[a-z]*}; do
        [[ ! -d $machine ]] || LAB_NAME=${machine##*-} scripts/machine down || true
    done
    rm -rf "$logs"
}

last_line_of() { tail -n 1 "$logs/${1//\//.}"; }

# skip NAME REASON
skip() { printf '%s\t%s\n' "$2" "$1" >>"$logs/skipped"; }

# record_skips LOG: finds the skips of Swift Testing, unittest and scripts/lint.
record_skips() {
    sed -nE -e 's/^➜ +(Test )?(.*) skipped(: "(.*)"|\.)$/\4\t\2/p' \
        -e "s/^([^(]*[^( ]).* \.\.\. skipped ['\"](.*)['\"]$/\2\t\1/p" \
        -e 's/^lint: skipped ([^:]*): (.*)/\2\t\1/p' "$1" >>"$logs/skipped"
}

# has_only_skips LOG: whether Swift Testing or unittest has skipped every test of a part.
has_only_skips() {
    awk '
        /^➜ +Test .* skipped/ || / \.\.\. skipped / { skipped = 1 }
        /^(✔|━) +Test / && !/ Test run / || / \.\.\. ok$/ || /^ok$/ { ran = 1 }
        END { exit !(skipped && !ran) }' "$1"
}

# count_success NAME LOG RESULT: counts and reports a part that has not failed.
count_success() {
    if has_only_skips "$2"; then
        echo "$1" >>"$logs/unrun"
        say "$1: skipped, because none of its tests ran"
    else
        echo "$1" >>"$logs/passed"
        say "$1: $3: $(tail -n 1 "$2")"
    fi
}

# record_pass LOG: keeps a part's output for --resume, unless the checkout has changed during the run.
record_pass() {
    [[ $commit && $(clean_commit) == "$commit" ]] || return 0
    install -D -m 644 -t "$passes" "$1"
}

is_chosen() { [[ $1 =~ $pattern ]]; }

# part NAME COMMAND...: runs a chosen part, unless this run resumes one in which it has passed.
part() {
    local earlier=$passes/${1//\//.}
    is_chosen "$1" || return 0
    echo "$1" >>"$logs/chosen"
    if [[ $resumes && -f $earlier ]]; then
        count_success "$1" "$earlier" 'passed earlier'
        record_skips "$earlier"
    else
        run_part "$@"
    fi
}

# run_part NAME COMMAND...: runs a part; its failure is the run's. Use it directly if later parts need its files.
run_part() {
    local name=$1 log=$logs/${1//\//.} kept=$failures/${1//[^[:alnum:]]/-} start=$SECONDS
    shift
    if (BYLINE_FAILURES=$kept "$@") >"$log" 2>&1 </dev/null; then
        record_pass "$log"
        rm -rf "$kept"
        count_success "$name" "$log" "$((SECONDS - start)) s"
    else
        echo "$name" >>"$logs/failed"
        rm -f "$passes/${log##*/}"
        mkdir -p "$kept" && cp "$log" "$kept/output"
        # Swift Testing marks so what has begun, passed or been skipped.
        { grep -vE '^(◇|✔|➜)' "$log" || true; } | sed "s|^|$name: |" >&2
        say "$name: FAILED after $((SECONDS - start)) s"
        local first_errors='recorded an issue|^(FAIL|ERROR|AssertionError): |simulate .*--seed '
        { grep -m 3 -A 5 -E "$first_errors" "$log" || tail -n 12 "$log"; } \
            | cut -c 1-600 | sed "s|^|$name: |" >>"$logs/causes"
    fi
    record_skips "$log"
}

# start_part NAME COMMAND...: starts a part with a lab of its own, once fewer than two such parts a core run.
start_part() {
    is_chosen "$1" || return 0
    while (($(jobs -rp | grep -cxF "$(printf '%s\n' "${started_jobs[@]}")") >= 2 * $(nproc))); do wait -n || true; done
    LAB_NAME=${LAB_NAME}n${#started_jobs[@]} part "$@" &
    started_jobs+=($!)
}

# Prints a line for each reason. The tests of other tiers are only counted.
list_skips() {
    awk -F '\t' '
        $1 ~ /^runs in scripts.test --/ { elsewhere[substr($1, 9)] += $2 !~ /^Suite /; next }
        { names[$1] = names[$1] (count[$1]++ ? "; " : "") $2 }
        END {
            for (reason in names) print "test: skipped (" reason "): " names[reason]
            for (tier in elsewhere) print "test: skipped tests that run in " tier ": " elsewhere[tier]
        }' "$logs/skipped" | sort
}

# summarize LEFT-OUT: fails if a part has failed.
summarize() {
    list_skips >&2
    [[ -z $1 ]] || say "left out: $1"
    if [[ $pattern ]]; then
        [[ -s $logs/chosen ]] || die "no part of this tier matches '$pattern': correct --parts, or omit it" 64
        say "left out: the parts that do not match '$pattern'"
    fi
    # A reader who has only the end of the output still learns why the run has failed.
    cat "$logs/causes" >&2
    say "finished after $SECONDS s"
    [[ ! -s $logs/failed ]] \
        || say "failed: $(paste -sd ';' "$logs/failed" | sed 's/;/; /g'); their output and screenshots are in $failures"
    local counts
    counts="$(wc -l <"$logs/passed") passed, $(wc -l <"$logs/failed") failed"
    [[ ! -s $logs/unrun ]] || counts+=", $(wc -l <"$logs/unrun") skipped"
    echo "$counts"
    [[ ! -s $logs/failed ]]
}
