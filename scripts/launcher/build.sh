# shellcheck shell=bash disable=SC2154  # the variables belong to the launcher
# Builds whatever is out of date. A marker file exists while a build runs, so that an interrupted build is repeated.

stale() { # stale JAR SOURCE…
  local jar=$1
  shift
  [ ! -f "$jar" ] || [ -e "$jar.incomplete" ] || [ -n "$(find "$@" -type f -newer "$jar" -print -quit 2>/dev/null)" ]
}

may_build() { # may_build FOLDER: a service user usually lacks write access but must still be able to start
  [ -w "$1" ]
}

quietly() { # quietly MESSAGE COMMAND…: shows the command's progress, and its errors if it fails
  local message=$1 log
  shift
  log=$(mktemp)
  if ! with_progress "$log" "$@"; then
    { grep -a -m 40 '^\[ERROR' "$log" || tail -40 "$log"; } >&2
    rm -f "$log"
    fail "$message"
  fi
  rm -f "$log"
}

# Keeps the test runner's index current, if there is one. Otherwise the next test would recompile everything.
run_maven() (
  cd "$home" || exit
  [ -f target/test-tools/complete ] || exec mvn "$@"
  . scripts/testing/tools.sh
  without_stale_classes mvn "$@"
)

build() { # build MODULE JAR SOURCE…
  local module=$1 jar=$2
  shift 2
  ! $help_only && stale "$jar" "$@" || return 0
  if [ -f "$jar" ] && ! may_build "$(dirname "$jar")"; then
    echo "The sources of $module have changed since it was built, but $(dirname "$jar") is not writable." \
      "Starting the existing build. To update it, run as its owner: $home/kodama build" >&2
    return 0
  fi
  require_tools jdk maven
  if [ -f "$jar" ]; then
    echo "Building $module …" >&2
  else
    echo "Building $module (the first time takes a minute or two) …" >&2
  fi
  mkdir -p "$(dirname "$jar")"
  [ ! -e "$jar.incomplete" ] || touch -c -t 200001010000 "$jar" # Maven would keep a truncated JAR
  touch "$jar.incomplete"
  quietly "The build failed. See the Maven output above." run_maven -B -Dquick -pl "$module" -am package
  touch "$jar"
  rm -f "$jar.incomplete"
}

web_page=$home/web/app/dist/index.html web_marker=$home/web/target/dist.incomplete

# Ignores tests.
web_sources() { # web_sources FILE: prints a source that is newer
  find "$home/web" "$home/locales" \( -name node_modules -o -name dist -o -name coverage -o -name target \
    -o -name '*.test.*' -o -path "$home/web/e2e" -o -path "$home/web/testing" -o -path "$home/web/packages/*/test" \) -prune -o -type f -newer "$1" -print -quit 2>/dev/null
}

install_dependencies() { # install_dependencies FOLDER NAME
  local marker=$1/node_modules/.package-lock.json
  [ ! -f "$marker" ] || [ "$1/package-lock.json" -nt "$marker" ] || return 0
  echo "Installing $2's dependencies into $1/node_modules …" >&2
  # Node ignores the system's certificate authorities, which a company's proxy or mirror may need.
  NODE_EXTRA_CA_CERTS=${NODE_EXTRA_CA_CERTS:-$(ca_bundle)} \
    quietly "Failed to install $2's dependencies." npm ci --prefer-offline --no-audit --no-fund --prefix "$1"
  touch "$marker"
}

install_web() { install_dependencies "$home/web" 'the web app'; }

build_web() {
  if [ -f "$web_page" ]; then
    may_build "$(dirname "$web_page")" && { [ -e "$web_marker" ] || [ -n "$(web_sources "$web_page")" ]; } || return 0
    optional_node "The server will serve an outdated web app." || return 0
  elif ! may_build "$home/web"; then
    echo "The server will run without the web app. To build it, run as the owner of the checkout: $home/kodama build" >&2
    return 0
  else
    optional_node "The server will run without the web app." || return 0
  fi
  install_web
  echo "Building the web app …" >&2
  mkdir -p "$(dirname "$web_marker")"
  touch "$web_marker"
  quietly "Failed to build the web app." npm run build --prefix "$home/web"
  rm -f "$web_marker"
}

# Not part of the server's build, which it would delay. Directories count as sources, so that a removed page is noticed.
build_manual() {
  local archive=$home/server/target/manual.zip
  if [ -f "$archive" ] && [ -z "$(find "$home"/{docs,*.md,{*,web/packages/*}/README.md} "$home"/site/{src,public,*.js*,.vitepress/*} \
    -newer "$archive" -print -quit)" ]; then
    echo "The manual is up to date." >&2
    return 0
  fi
  require_tools jdk node
  install_dependencies "$home/site" 'the manual'
  echo "Building the manual …" >&2
  quietly "Failed to build the manual." npm run build --prefix "$home/site"
  mkdir -p "$(dirname "$archive")"
  "$JAVA_HOME/bin/jar" --create --no-manifest --file "$archive.new" -C "$home/site/target/dist" .
  chmod 644 "$archive.new"
  mv "$archive.new" "$archive" # a running server never reads a partial archive
}

build_server() {
  local classes=$home/server/target/classes jar=$home/server/target/kodama.jar
  local commit=$classes/io/kodama/platform/runtime/commit.txt
  ! $help_only || return 0
  [ -f "$jar" ] || require_toolchain
  require_tools jdk
  build_web
  ! may_build "$classes" || "$home/deploy/image/record-commit" "$commit"
  build server "$jar" "$home/pom.xml" "$home/server/pom.xml" "$home/server/src/main" "$home/docs/openapi.yaml" \
    "$home/locales" "$home/web/app/dist" "$commit"
}

build_local() {
  build deploy/local "$home/deploy/local/target/kodama-local.jar" \
    "$home/pom.xml" "$home/deploy/local/pom.xml" "$home/deploy/local/src/main" "$home/scripts/programs" "$home"/deploy/{cassandra/{cassandra.yaml,java.options},image/jvm-options,nginx,postgres,prometheus,rabbitmq,redis}
}

build_bench() {
  build bench "$home/bench/target/kodama-bench.jar" "$home/pom.xml" "$home/bench/pom.xml" "$home/bench/src/main" \
    "$home"/api-client/{pom.xml,src/main} "$home/docs/openapi.yaml" \
    "$home/client/src/main" "$home/deploy/local/src/main" "$home/scripts/programs" "$home/deploy/image/jvm-options"
}

# Builds the Cassandra adapter, which the server loads when it stores messages in Cassandra.
build_cassandra() {
  build cassandra "$home/server/target/cassandra/kodama-cassandra.jar" "$home/pom.xml" "$home/cassandra/pom.xml" \
    "$home/cassandra/src/main" "$home"/server/src/main/java/io/kodama/core/store/RemoteMessage*.java
}

# Builds the adapter and a Cassandra distribution for the local cluster.
bring_cassandra() {
  cluster_programs="$cluster_programs java17"
  build_cassandra
  build deploy/cassandra "$home/deploy/cassandra/target/complete" "$home/deploy/cassandra/pom.xml"
}

build_jmh() {
  build bench/jmh "$home/bench/jmh/target/kodama-jmh.jar" "$home/pom.xml" "$home/bench/jmh/pom.xml" "$home/bench/jmh/src/main" \
    "$home/server/src/main"
}

build_verify() {
  build verify "$home/verify/target/kodama-verify.jar" "$home/pom.xml" "$home/verify/pom.xml" "$home/verify/src/main" \
    "$home"/api-client/{pom.xml,src/main} "$home/docs/openapi.yaml" \
    "$home/client/src/main" "$home/deploy/local/src/main" "$home/scripts/programs" "$home"/deploy/{cassandra/{cassandra.yaml,java.options},image/jvm-options,nginx,postgres,prometheus,rabbitmq,redis}
}
