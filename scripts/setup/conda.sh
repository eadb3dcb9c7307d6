# shellcheck shell=bash disable=SC2154,SC2030,SC2031  # the variables belong to the callers
# Installs conda-forge environments into the user's cache. The files in scripts/setup/locks pin the checksum of each package.

has_locks() { [ "$(uname -sm)" = 'Linux x86_64' ]; }

# Their installers define a shell function and a variable, and may leave PATH unchanged.
find_conda() {
  local candidate
  for candidate in micromamba conda "${MAMBA_EXE:-}" "${CONDA_EXE:-}" "$user_home/.local/bin/micromamba"; do
    ! locate "$candidate" || return 0
  done
  return 1
}

needs_java_environment() { # needs_java_environment MISSING_NAME...
  [[ " $* " == *' jdk '* ]] || { [[ " $* " == *' maven '* ]] && ! find_bootstrap_maven >/dev/null; }
}

conda_can_help() { needs_java_environment "$@" || [[ " $* " == *' node '* ]]; } # conda_can_help MISSING_NAME...

install_environments() { # install_environments NAME...
  local conda
  has_locks && conda=$(find_conda) || return 0
  ! needs_java_environment "$@" || install_environment java 'JDK 25 and Maven' mvn || return 1
  [[ " $* " != *' node '* ]] || install_environment node 'Node.js 26' node npm npx || return 1
  [[ " $* " != *' actionlint '* ]] || install_environment actionlint actionlint || return 1
  [[ " $* " != *' ruff '* ]] || install_environment ruff Ruff || return 1
  [[ " $* " != *' llama '* ]] || install_environment llama llama.cpp || return 1
  [[ " $* " != *' ollama '* ]] || install_environment ollama Ollama || return 1
  [[ " $* " != *' whisper '* ]] || install_environment whisper whisper.cpp
}

# install_environment ENVIRONMENT TITLE COMMAND...
# An environment cannot be renamed, so it is created in place and marked as complete at the end, with a copy of its lock file.
# The commands get a directory of their own for PATH, because the environment's other programs would hide the system's.
install_environment() (
  prefix=$cache/$1 lock=$setup/locks/$1.txt bundle=$(ca_bundle)
  trap 'exit 130' INT # conda would report Ctrl-C as a failure
  mkdir -p "$cache" && exec 9>"$prefix.lock" || exit
  if ! flock --nonblock 9; then
    echo "Waiting for another process that installs $2 …" >&2
    flock 9 || exit
  fi
  ! cmp -s "$lock" "$prefix/.complete" || exit 0
  echo "Installing $2 from conda-forge into $prefix ($(awk '$2 == "Download:" { print $3 }' "$lock") MB to download) …" >&2
  # After an interruption, only the downloaded archives are kept, because their checksums are verified.
  rm -rf "$prefix" "$prefix.log"
  mkdir -p "$prefix.downloads"
  find "$prefix.downloads" -mindepth 1 \( ! -type d -o -empty \) ! -name '*.conda' ! -name '*.tar.bz2' -delete
  export CONDA_PKGS_DIRS=$prefix.downloads
  [ -z "$bundle" ] || export REQUESTS_CA_BUNDLE=${REQUESTS_CA_BUNDLE:-$bundle}
  if ! with_progress "$prefix.log" create_environment "$1" "${@:3}"; then
    tail -n 10 "$prefix.log" >&2
    echo "${conda##*/} could not install $2. See $prefix.log, and run the command again to retry." >&2
    exit 1
  fi
  rm -rf "$prefix.downloads" "$prefix.log"
  cp "$lock" "$prefix/.complete"
)

create_environment() { # create_environment ENVIRONMENT COMMAND...
  local name
  "$conda" create --yes --prefix "$prefix" --override-channels --channel conda-forge --file "$lock" && mkdir "$prefix/commands" || return
  for name in "${@:2}"; do ln -s "../bin/$name" "$prefix/commands/$name" || return; done
  [ "$1" != java ] || [ -z "$bundle" ] || "$prefix/lib/jvm/bin/java" "$setup/ImportCertificates.java" "$bundle"
}
