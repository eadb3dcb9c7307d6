# shellcheck shell=bash disable=SC2154  # the variables belong to scripts/programs
# Chooses how to install missing programs: the distribution's packages, else conda-forge, else an instruction for the user.

is_toolchain() { [[ $1 == jdk || $1 == maven || $1 == node ]]; }

apt_provides() { # apt_provides NAME...
  local name
  for name in "$@"; do
    select_row "$name"
    apt_can_help "$name" || return 1
  done
}

may_use_sudo() { # may_use_sudo NAME...: asks the user, if there is a terminal
  local wanted answer
  [ -t 0 ] && [ -t 2 ] && type -P sudo >/dev/null && wanted=$(packages_for "$@") && [ -n "$wanted" ] || return 1
  read -r -p "Install$wanted for the whole system with sudo apt-get? [y/N] " answer && [[ $answer == [yY]* ]]
}

# shellcheck disable=SC2046  # word splitting is intended
install() { # install NAME...
  trap 'exit 130' INT
  if [ "$(id -u)" = 0 ]; then
    install_packages "$@"
  elif is_toolchain "${1:-}" && may_use_sudo "$@"; then
    sudo "$0" install-packages $(missing "$@")
  fi
  install_environments $(missing "$@") || true # Maven may still be installable
  [[ " $(missing "$@") " != *' weights '* ]] || install_weights || true
  [[ " $* " != *' maven '* ]] || install_maven
}

# Prints manual instructions for when the package manager cannot provide a usable version.
alternative() {
  case $1 in
    jdk) echo "install JDK 25, for example Temurin, and set JAVA_HOME to its directory" ;;
    maven) echo "put Maven 3.10 or newer on PATH" ;;
    node) echo "put Node.js 26 or newer and npm on PATH" ;;
    chromium) echo "install Chromium or Chrome (on Ubuntu: sudo snap install chromium), or set CHROMIUM to its executable" ;;
    redis) echo "put redis-server 7 or newer on PATH, or set REDIS_SERVER to it (conda-forge has redis-server)" ;;
    rabbitmq) echo "put RabbitMQ 3.10 or newer and its Erlang on PATH, or set RABBITMQ_HOME (conda-forge has rabbitmq-server)" ;;
    postgresql) echo "put the programs of PostgreSQL 15 or newer on PATH (conda-forge has postgresql)" ;;
    java17) echo "set JAVA17_HOME to a Java 17, such as DIR/lib/jvm after: micromamba create -p DIR -c conda-forge openjdk=17" ;;
    actionlint | ollama | ruff) echo "put $1 on PATH, or put micromamba on PATH and run: scripts/programs install $1" ;;
    llama | whisper) echo "put $1-server on PATH, or put micromamba on PATH and run: scripts/programs install $1" ;;
    weights) echo "put curl on PATH, allow connections to huggingface.co, and run: scripts/programs install weights" ;;
    slapd) echo "run the tests on Debian or Ubuntu with the package slapd" ;;
    samba) echo "run the tests as root on Debian or Ubuntu with the packages samba-ad-dc and samba-ad-provision" ;;
    dovecot) echo "run the tests as root on Debian 12 or Ubuntu 24.04 with the packages $packages" ;;
    postfix) echo "run the tests as root on Debian or Ubuntu with the package postfix" ;;
    namespaces) echo "run the tests on Linux with iproute2 and nftables, as a user who may create user namespaces" ;;
    tmpfs) echo "run the tests as root on Linux, outside a container or in a privileged one" ;;
    kubernetes) echo "run deploy/check/kubernetes/cluster check, which names the missing prerequisite" ;;
    fcitx) echo "run the tests on Debian or Ubuntu with the packages $packages" ;;
    fonts) echo "install fontconfig, a Japanese font and a color emoji font" ;;
    *) echo "put these on PATH: $executables" ;;
  esac
}

hint() { # hint NAME...
  local name command='' notes='' installer='' sudo=''
  if has_apt; then
    [ "$(id -u)" = 0 ] || sudo='sudo '
    installer="${sudo}apt-get update && ${sudo}apt-get install --no-install-recommends"
  elif [ "$(uname)" = Darwin ] || type -P brew >/dev/null; then
    installer='brew install'
  fi
  # One instruction is enough for the whole toolchain.
  if conda_can_help "$@" && has_locks && ! find_conda >/dev/null && ! apt_provides "$@"; then
    ! has_apt || type -P curl >/dev/null || printf '%s ca-certificates curl && ' "$installer"
    # shellcheck disable=SC2016  # the user's shell expands it
    echo 'bash -c "$(curl -fsSL https://micro.mamba.pm/install.sh)"   # installs micromamba, with which ./kodama installs the rest'
    return
  fi
  for name in "$@"; do
    select_row "$name"
    if [ -n "$value" ]; then
      notes="$notes$name: $variable is '$value', which is not usable; correct or unset it"$'\n'
    elif [[ $installer == *apt-get* ]] && apt_can_help "$name"; then
      command="$command $packages"
    elif [[ $installer == brew* && -n $formula ]]; then
      command="$command $formula"
      # Homebrew may leave PostgreSQL and Erlang off the PATH.
      case $name in postgresql | rabbitmq) notes="$notes$name: then $(alternative "$name")"$'\n' ;; esac
    else
      notes="$notes$name: $(alternative "$name")"$'\n'
    fi
  done
  [ -z "$command" ] || echo "$installer$command"
  printf %s "$notes"
}
