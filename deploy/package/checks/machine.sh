# shellcheck shell=bash
# A fresh Debian booted by its own systemd, with no network but its loopback interface. Sourced by deploy/package/check, which
# defines fail. The host needs no systemd: systemd-nspawn comes from the new system too.

work=$(mktemp -d /var/tmp/kodama-package.XXXXXX)
root=$work/root
supervisor= # the machine stops when this process exits
init=       # the host PID of the machine's systemd
cgroups=()
java_options=

bootstrap() { # bootstrap ARCHIVE
  # The optional packages are only downloaded: Kodama must work without them.
  # shellcheck disable=SC2016  # $1 is the hook's argument
  mmdebstrap --quiet --variant=minbase --aptopt='Acquire::Check-Valid-Until "false"' --aptopt='Acquire::Retries "3"' \
    --dpkgopt=force-unsafe-io --include=procps,systemd,systemd-container,dbus,sudo --skip=cleanup/apt \
    --customize-hook='APT_CONFIG=$MMDEBSTRAP_APT_CONFIG apt-get -qq install --download-only libheif-examples coturn nftables' \
    --format=tar bookworm "$1" >"$work/log" 2>&1 || fail "mmdebstrap could not create a Debian system: $(tail -n 20 "$work/log")"
}

# apt reads its package lists on every call, and can install only the downloaded packages here.
trim_package_lists() {
  local list downloaded
  downloaded=$(find "$root/var/cache/apt/archives" -name '*.deb' -printf ' %f' | sed 's/_[^ ]*/ /g')
  for list in "$root"/var/lib/apt/lists/*_Packages; do
    awk -v RS= -v ORS='\n\n' -v names="$downloaded" 'index(names, " " $2 " ")' "$list" >"$work/list"
    mv "$work/list" "$list"
  done
}

# The system is cached until the function bootstrap changes, or for a week, so that the check follows Debian's updates.
create_machine() {
  local cache=${XDG_CACHE_HOME:-$HOME/.cache}/kodama archive
  archive=$cache/debian-$(dpkg --print-architecture)-$(declare -f bootstrap | sha256sum | cut -c 1-8).tar
  mkdir -p "$cache"
  find "$cache" -maxdepth 1 -name 'debian-*.tar*' -mtime +6 -delete
  if [ ! -f "$archive" ]; then
    bootstrap "$archive.$$"
    mv "$archive.$$" "$archive"
  fi
  mkdir "$root"
  tar --extract --numeric-owner --xattrs --xattrs-include='*' --file "$archive" --directory "$root" ||
    fail "the cached Debian system could not be unpacked. Delete $archive and try again."
  trim_package_lists
  echo chat >"$root/etc/hostname"
  echo '127.0.0.1 localhost chat' >"$root/etc/hosts"
}

# systemd creates its control groups below its own. A group for this run keeps them apart from the host's, and removable.
create_cgroup() { # create_cgroup CONTROLLERS FINDMNT_OPTION…
  local mount group
  mount=$(findmnt --noheadings --first-only --output TARGET "${@:2}") || return 0
  group=$mount$(sed -n "s/^[0-9]*:$1://p" /proc/self/cgroup)
  [ -d "$group" ] || group=$mount # in a container, the mount is this process's group
  mkdir "$group/${work##*/}" || fail "systemd cannot boot here: $group is not writable"
  cgroups+=("$group/${work##*/}")
}

boot() {
  local libraries=("$root"/usr/lib/*-linux-gnu)
  local loader=("${libraries[0]}"/ld-linux-*.so.?)
  create_cgroup '' --types cgroup2
  create_cgroup name=systemd --types cgroup --options name=systemd
  (
    for group in "${cgroups[@]}"; do echo "$BASHPID" >"$group/cgroup.procs"; done
    # Every mount and process is in these namespaces, which end with this script even when it is killed.
    exec setpriv --pdeathsig KILL unshare --mount --pid --mount-proc --fork --kill-child \
      sh -ec 'mount -t tmpfs tmpfs /run; exec "$@"' _ \
      "${loader[0]}" --library-path "${libraries[0]}:${libraries[0]}/systemd" "$root/usr/bin/systemd-nspawn" \
      --directory "$root" --boot --private-network --register=no --keep-unit --link-journal=no --console=read-only
  ) </dev/null >"$work/console" 2>&1 &
  supervisor=$!
  await "systemd to boot" is_booted
}

is_booted() {
  local nspawn
  kill -0 "$supervisor" 2>/dev/null || fail "systemd-nspawn failed: $(tail -n 20 "$work/console")"
  nspawn=$(pgrep --parent "$supervisor") && init=$(pgrep --parent "$nspawn" --exact systemd) &&
    [[ $(inside systemctl is-system-running 2>/dev/null) =~ running|degraded ]]
}

reboot_machine() {
  inside systemctl poweroff || true # may be killed before it returns
  await "the machine to power off" is_empty
  end_machine
  boot
}

is_empty() {
  local group
  for group in "${cgroups[@]}"; do
    [ -z "$(find "$group" -name cgroup.procs -exec cat {} + 2>/dev/null)" ] || return 1
  done
}

end_machine() {
  if [ -n "$supervisor" ]; then
    kill -KILL "$supervisor" 2>/dev/null || true
    wait "$supervisor" 2>/dev/null || true
  fi
  supervisor='' init=''
  await "the machine's processes to end" is_empty
  local group
  for group in "${cgroups[@]}"; do
    await "$group to be removable" find "$group" -depth -type d -delete 2>/dev/null
  done
  cgroups=()
}

remove_machine() {
  end_machine
  rm -rf --one-file-system "$work"
}

inside() { # inside COMMAND…: runs as root in the machine
  nsenter --target "$init" --mount --uts --ipc --net --pid --root --wd \
    env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin DEBIAN_FRONTEND=noninteractive ${java_options:+"KODAMA_JAVA_OPTS=$java_options"} "$@" </dev/null
}

beside() { # beside COMMAND…: runs a host program in the machine's network namespace
  nsenter --target "$init" --net "$@"
}

await() { # await WHAT COMMAND…: retries until it succeeds; the timeout only ends a check that hangs
  local deadline=$((SECONDS + 300))
  until "${@:2}"; do
    [ "$SECONDS" -lt "$deadline" ] || fail "waited five minutes for $1"
    sleep 1
  done
}
