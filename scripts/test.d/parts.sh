# shellcheck shell=bash
# Runs the parts of scripts/test, and reports their results. Parts are jobs, so they record these in files.

shopt -s extglob
begin_parts() {
    logs=$(mktemp -d) failures=${root:?}/.build/failures/$(date +%Y%m%d-%H%M%S)
    touch "$logs"/{passed,failed,unrun,skipped,causes}
    trap clean_up EXIT
    trap 'exit 130' INT TERM
}

# A run that crashed or was interrupted has ended neither its jobs nor its labs.
clean_up() {
    local job state
    for job in $(jobs -p); do kill -- "-$job" 2>/dev/null || true; done
    for state in /tmp/byline-{lab,machine}-"$LAB_NAME"{,[a-z]*}; do
        [[ ! -d $state ]] || LAB_NAME=${state##*-} "scripts/$(cut -d- -f2 <<<"$state")" down || true
    done
    rm -rf "$logs"
}

last_line_of() { tail -n 1 "$logs/${1//\//.}"; }

skip() { echo "$1: $2" >>"$logs/skipped"; }

# part NAME COMMAND...: its failure is the run's.
part() {
    local name=$1 log=$logs/${1//\//.} kept=$failures/${1//[^[:alnum:]]/-} start=$SECONDS
    if (BYLINE_FAILURES=$kept "${@:2}") >"$log" 2>&1 </dev/null; then
        # pytest counts its passes first.
        case $(tail -n 1 "$log") in
            +([0-9])' skipped'*' in '*) echo "$name" >>"$logs/unrun" ;;
            +([0-9])' deselected in '* | 'no tests ran in '*) return ;;
            *) echo "$name" >>"$logs/passed" ;;
        esac
        say "$name: $((SECONDS - start)) s: $(tail -n 1 "$log")"
    else
        echo "$name" >>"$logs/failed"
        mkdir -p "$kept" && cp "$log" "$kept/output"
        # Swift Testing marks so what has begun, passed or been skipped.
        { grep -vE '^(◇|✔|➜)' "$log" || true; } | sed "s|^|$name: |" >&2
        say "$name: FAILED after $((SECONDS - start)) s"
        { grep -m 3 -A 5 -E 'recorded an issue|^E  |simulate .*--seed ' "$log" || tail -n 12 "$log"; } \
            | cut -c 1-600 | sed "s|^|$name: |" >>"$logs/causes"
    fi
    # Those of Swift Testing, pytest and scripts/lint. The tests of other tiers do not count.
    grep -E '^(➜ .* skipped|SKIPPED |lint: skipped)' "$log" | grep -v 'runs in scripts/test' >>"$logs/skipped" || true
}

# Fails if a part has failed. A reader who has only the end of the output still learns why.
summarize() {
    sed -E "s/^(➜|SKIPPED|lint: skipped)? */test: skipped: /" "$logs/skipped" | sort -u | cat - "$logs/causes" >&2
    say "finished the tier '${tier:?}' after $SECONDS s; --help says what the others add"
    [[ ! -s $logs/failed ]] || say "failed: $(paste -sd ';' "$logs/failed"); see $failures"
    echo "$(wc -l <"$logs/passed") passed, $(wc -l <"$logs/failed") failed, $(wc -l <"$logs/unrun") skipped" \
        | sed 's/, 0 skipped//'
    [[ ! -s $logs/failed ]]
}
