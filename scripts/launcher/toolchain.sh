# shellcheck shell=bash disable=SC2154  # $home, the root of the checkout, belongs to the sourcing script
# Sets JAVA_HOME and PATH for the tools jdk, maven and node. scripts/programs finds and installs them.
# The launcher and every other command that needs one of them source this file.

java='' selected_tools='' attempted_tools=''

select_tool() { # select_tool NAME: fails if it is not installed
  local found
  [[ $selected_tools != *$1* ]] || return 0
  found=$("$home/scripts/programs" path "$1") || return 1
  selected_tools+=" $1"
  if [ "$1" = jdk ]; then
    export JAVA_HOME=$found
    # shellcheck disable=SC2034  # read by the launcher
    java=$found/bin/java
  elif [ "$(type -P "${found##*/}")" != "$found" ]; then
    PATH=${found%/*}:$PATH
  fi
}

# install_tools NAME…: tries each tool only once, so that no question is repeated.
install_tools() {
  local name names=''
  for name in "$@"; do
    select_tool "$name" || [[ $attempted_tools == *$name* ]] || names+=" $name"
  done
  attempted_tools+=$names
  # shellcheck disable=SC2086  # word splitting is intended
  [ -z "$names" ] || "$home/scripts/programs" install $names || exit
}

# shellcheck disable=SC2086  # word splitting is intended
explain_missing_tools() {
  local missing titles
  missing=$("$home/scripts/programs" missing $attempted_tools)
  titles=$(sed 's/ /, /g; s/jdk/JDK 25/; s/maven/Maven 3.10/; s/node/Node.js 26/' <<<"$missing")
  printf 'Not installed: %s. Do this, and then repeat your command:\n\n' "$titles"
  "$home/scripts/programs" hint $missing | sed 's/^/  /'
}

require_tools() { # require_tools NAME…
  local name
  install_tools "$@"
  for name in "$@"; do select_tool "$name" || { explain_missing_tools >&2; exit 1; }; done
}

# Installs all tools in one step. The server alone builds without Node.
require_toolchain() {
  install_tools jdk maven node
  require_tools jdk maven
}

optional_node() { # optional_node CONSEQUENCE: warns and fails if Node cannot be installed
  install_tools node
  select_tool node || { printf 'WARNING: %s\n%s\n\n' "$1" "$(explain_missing_tools)" >&2 && return 1; }
}
