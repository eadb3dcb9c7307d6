# shellcheck shell=bash disable=SC2154  # the variables belong to scripts/programs
# Installs the packages of Debian and Ubuntu.

distribution() { # prints for example "debian 12" or "ubuntu 24.04 debian"
  # shellcheck disable=SC1091  # a system file
  [ ! -r "$root/etc/os-release" ] || (. "$root/etc/os-release" && echo "${ID:-} ${VERSION_ID:-} ${ID_LIKE:-}")
}

has_apt() { [[ $(distribution) == *debian* || $(distribution) == *ubuntu* ]] && type -P apt-get >/dev/null; }

apt_can_help() { # apt_can_help NAME: for the selected row
  local package
  [ -z "$value" ] && has_apt || return 1
  case "$1 $(distribution)" in
    'java17 debian 11 '* | 'java17 debian 12 '*) ;;
    'java17 debian '* | chromium*ubuntu*) return 1 ;;
    # These have no JDK 25, or a Maven that is too old to download the required one.
    'jdk debian 1'[0-2]* | 'jdk ubuntu 20.'* | 'maven debian 1'[01]* | 'maven ubuntu 2'[0-2].*) return 1 ;;
    'maven '*) ! find_bootstrap_maven >/dev/null || return 1 ;;
  esac
  # If all packages are installed, they are too old.
  for package in $packages; do
    [[ $(dpkg-query --show --showformat "\${Status}" "$package" 2>/dev/null) == *' installed' ]] || return 0
  done
  return 1
}

available() { # available PACKAGE...: prints those that the distribution has
  LC_ALL=C apt-cache policy "$@" 2>/dev/null |
    awk '/^[^ ]/ { sub(/:$/, ""); package = $0 } $1 == "Candidate:" && $2 != "(none)" { print package }'
}

apt_install() { with_progress "$log" apt-get install -y --no-install-recommends "$@"; }

# apt-get installs nothing until an interrupted installation is finished.
finish_interrupted_installation() {
  [ -n "$(dpkg --audit 2>/dev/null)" ] || [ -e "$(last "$root"/var/lib/dpkg/updates/[0-9]*)" ] || return 0
  echo "Finishing an interrupted installation of packages …" >&2
  with_progress "$log" dpkg --configure --pending || true # fails for packages whose dependencies are not unpacked
  apt_install --fix-broken --no-remove
}

exists() { [ -e "$1" ] || [ -L "$1" ]; }

restore_policy() {
  ! grep -qs 'Written by Kodama' "$policy" || rm -f "$policy"
  ! exists "$policy.kodama" || mv -f "$policy.kodama" "$policy"
}

# Packages start their services when they are installed, unless policy-rc.d forbids it. The tests start their own.
forbid_services() {
  policy=$root/usr/sbin/policy-rc.d
  log=$(mktemp)
  trap 'rm -f "$log"; restore_policy' EXIT
  trap 'exit 130' INT TERM HUP
  restore_policy # after a run that was killed
  if exists "$policy"; then mv "$policy" "$policy.kodama" || return 1; fi
  printf '#!/bin/sh\n# Written by Kodama for one run of apt-get.\nexit 101\n' >"$policy" && chmod +x "$policy"
}

packages_for() { # packages_for NAME...: prints the packages of the missing programs, each after a space
  local name
  for name in $(missing "$@"); do
    select_row "$name"
    if apt_can_help "$name"; then
      printf ' %s' "$packages"
    elif [ "$name" = jdk ]; then
      return 0 # Maven would add an older Java, and nothing builds without the JDK
    fi
  done
}

install_packages() { # install_packages NAME...: requires root
  local name package wanted units=''
  has_apt || return 0
  wanted=$(packages_for "$@")
  # Most browser tests need half the CPU time in the headless shell.
  if [[ " $* " == *' chromium '* && -z ${CHROMIUM:-} && -x $root/usr/bin/chromium && ! -x $root/usr/bin/chromium-headless-shell ]]; then
    wanted="$wanted chromium-headless-shell"
  fi
  [ -n "$wanted" ] || return 0
  echo "Installing$wanted with apt-get, for the whole system …" >&2
  export DEBIAN_FRONTEND=noninteractive
  forbid_services || return 0
  # Unless the machine already has them, these servers do not start at boot, and slapd gets no database.
  if [[ $wanted == *slapd* ]] && ! locate slapd >/dev/null; then
    echo 'slapd slapd/no_configuration boolean true' | debconf-set-selections
    units=slapd
  fi
  if [[ $wanted == *samba* ]]; then
    locate smbd >/dev/null || units="$units smbd nmbd samba-ad-dc"
    locate winbindd >/dev/null || units="$units winbind"
  fi
  [[ $wanted != *coturn* ]] || locate turnserver >/dev/null || units="$units coturn"
  [[ $wanted != *dovecot* ]] || locate dovecot >/dev/null || units="$units dovecot"
  if [[ $wanted == *postfix* ]] && ! locate postfix >/dev/null; then
    echo 'postfix postfix/main_mailer_type select No configuration' | debconf-set-selections
    units="$units postfix"
  fi
  [[ $wanted != *haproxy* ]] || units="$units haproxy"
  [[ $wanted != *squid* ]] || units="$units squid"
  # clamav-daemon depends on freshclam, which would download signatures. The tests write their own.
  if [[ $wanted == *clamav* ]]; then
    units="$units clamav-daemon"
    locate freshclam >/dev/null || units="$units clamav-freshclam"
  fi
  with_progress "$log" apt-get update || tail -n 5 "$log" >&2
  finish_interrupted_installation || tail -n 5 "$log" >&2
  # shellcheck disable=SC2046,SC2086  # word splitting is intended
  set -- $(available $wanted)
  [ $# = 0 ] || apt_install "$@" || for package in "$@"; do
    apt_install "$package" || { tail -n 10 "$log" && echo "apt-get could not install $package."; } >&2
  done
  for name in $units; do update-rc.d "$name" disable >>"$log" 2>&1 || true; done
  restore_policy
}
