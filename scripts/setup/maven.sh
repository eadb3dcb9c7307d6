# shellcheck shell=bash disable=SC2154  # the variables belong to scripts/programs
# Installs Maven into the user's cache. Debian and conda-forge have only older versions, so one of those downloads it. The download
# therefore uses the mirrors and proxies in the user's Maven settings.

maven_version=3.10.3
maven_unpack_goal=org.apache.maven.plugins:maven-dependency-plugin:3.11.0:unpack # must run on Maven 3.8

# Prints a Maven that can download the required one. Versions before 3.8 may not start on the JDK.
find_bootstrap_maven() {
  maven_on_path '3.[0-7]' || { is_complete java && echo "$cache/java/commands/mvn"; }
}

# The directory is renamed into place, so an interrupted or concurrent installation leaves no incomplete Maven.
install_maven() (
  ! path maven >/dev/null && bootstrap=$(find_bootstrap_maven) && JAVA_HOME=$(path jdk) || exit 0
  export JAVA_HOME
  echo "Installing Maven $maven_version into $cache/apache-maven-$maven_version …" >&2
  mkdir -p "$cache" && work=$(mktemp -d "$cache/download.XXXXXX") || exit
  trap 'rm -rf "$work"' EXIT
  cd "$work" || exit
  if ! with_progress log "$bootstrap" --batch-mode --strict-checksums "$maven_unpack_goal" \
    "-Dartifact=org.apache.maven:apache-maven:$maven_version:tar.gz:bin" "-DoutputDirectory=$work"; then
    tail -n 10 log >&2
    echo "$bootstrap could not download Maven $maven_version. Run the command again to retry." >&2
    exit 1
  fi
  path maven >/dev/null || mv "apache-maven-$maven_version" "$cache/"
)
