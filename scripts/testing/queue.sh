# shellcheck shell=bash disable=SC2154  # $logs belongs to the caller
# A queue of steps that run in two or three slots. A free slot takes the first step that is ready.
#
# Writes these files to the directory $logs, for TestSummary and Watchdog:
#   NAME.log    the step's output
#   NAME.step/  created when a slot takes the step. It gets the file "passed" or "failed" when the step ends.
#   steps.txt   one line for each step that ran: name, exit status, elapsed, user and system seconds, CPU budget

step_names=() step_needs=() step_locks=() step_budgets=() step_commands=()

# If set, a third slot opens when this step has ended.
third_slot_after=''

# enqueue NAME NEEDS LOCK BUDGET COMMAND…
#   NEEDS   earlier steps that must pass first, separated by commas, or -. If one fails, this step does not run.
#   LOCK    steps with the same lock never overlap. A step with the lock "alone" waits for all earlier steps. - is no lock.
#   BUDGET  the expected CPU seconds, or 0 for no budget
enqueue() {
  step_names+=("$1") step_needs+=("${2#-}") step_locks+=("$3") step_budgets+=("$4")
  step_commands+=("$(printf '%q ' "${@:5}")")
}

has_passed() { [ -e "$logs/$1.step/passed" ]; }

has_ended() { has_passed "$1" || [ -e "$logs/$1.step/failed" ]; }

is_ready() { # is_ready INDEX
  local name earlier
  for name in ${step_needs[$1]//,/ }; do has_ended "$name" || return 1; done
  for ((earlier = 0; earlier < $1; earlier++)); do
    if [[ ${step_locks[$1]} == alone || (${step_locks[$1]} != - && ${step_locks[$1]} == "${step_locks[earlier]}") ]]; then
      has_ended "${step_names[earlier]}" || return 1
    fi
  done
}

# Maven reports errors anywhere in its log. The other tools end with them, and a tested program may log its own in Maven's format.
errors_of() { # errors_of LOG
  { grep -aq '^\[INFO\] Scanning for projects' "$1" && grep -aE '^\[(ERROR|WARNING.*\.java)' "$1"; } || cat "$1"
}

run_step() { # run_step INDEX
  local name=${step_names[$1]} need status=0 times TIMEFORMAT='%0R %0U %0S'
  for need in ${step_needs[$1]//,/ }; do
    has_passed "$need" || { echo "not run  $name: needs $need" && return 1; }
  done
  echo "started  $name"
  # The times go to a file, because a process that outlives the step would keep a pipe open.
  { time { (eval "${step_commands[$1]}"); } >"$logs/$name.log" 2>&1 </dev/null; } 2>"$logs/$name.step/times" || status=$?
  times=$(tail -n 1 "$logs/$name.step/times")
  echo "$name $status $times ${step_budgets[$1]}" >>"$logs/steps.txt"
  if [ "$status" = 0 ]; then
    echo "finished $name (${times%% *} s)"
  else
    errors_of "$logs/$name.log" | tail -n 60
    echo "FAILED   $name: see $logs/$name.log"
  fi
  return "$status"
}

run_slot() {
  local index state waiting=true
  while $waiting; do
    waiting=false
    for index in "${!step_names[@]}"; do
      state=$logs/${step_names[index]}.step
      [ ! -d "$state" ] || continue
      waiting=true
      if is_ready "$index" && mkdir "$state" 2>/dev/null; then # only one slot can create it
        if run_step "$index"; then : >"$state/passed"; else : >"$state/failed"; fi
        continue 2
      fi
    done
    ! $waiting || sleep 0.5
  done
}

run_queue() { # fails unless every step passes
  local name
  run_slot &
  run_slot &
  if [ -n "$third_slot_after" ]; then
    until has_ended "$third_slot_after"; do sleep 0.5; done
    run_slot &
  fi
  wait
  for name in "${step_names[@]}"; do has_passed "$name" || return 1; done
}
