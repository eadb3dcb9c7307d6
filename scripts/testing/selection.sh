# shellcheck shell=bash disable=SC2154  # the options belong to scripts/test
# Finds the tests that the names on the command line select, and queues them.

java_sources() { find {*,deploy/*}/src/test/java \( -name '*Test.java' -o -name '*IT.java' \) 2>/dev/null || true; }

web_sources() { find web -name node_modules -prune -o \( -name '*.test.ts' -o -name '*.test.tsx' \) -print; }

# Ignores a plural, hyphens and spaces, so that "calls" finds call-media.test.ts and "importexport" finds import-export.test.ts.
feature_pattern() { sed -E 's/-//g; s/^(...+)s$/\1/; s/[[:alnum:]]/&[- ]?/g' <<<"$1"; }

matching_files() { # matching_files NAME
  local pattern
  case $1 in
    *.test.ts | *.test.tsx) web_sources | grep -F -- "$1" ;;
    [[:upper:]]*) java_sources | grep "/${1%%#*}\.java$" ;;
    *)
      pattern=$(feature_pattern "$1")
      java_sources | grep -iE "/java/.*$pattern"
      has_tier system || return 0
      web_sources | grep -iE "^web/e2e/test/.*$pattern"
      grep -ilE "^(  )?test.*[^[:alpha:]]$pattern" web/e2e/test/*.test.ts
      ;;
  esac
}

# A unit test needs neither the web app nor a JAR.
is_unit_test() { [[ $1 == *Test.java && $1 != *ContractTest.java ]]; }

queue_selection() {
  local name file files method classes='' modules='' unit_files='' model_files='' browser_files='' built=java-build
  local excluded='system | long' web_tags='' browser_tags='' only_unit_tests=true
  ! has_tier system || excluded=long web_tags='--tagsFilter=!long' browser_tags=--grep-invert=@long
  for name in $names; do
    files=$(matching_files "$name" | sort -u) || true
    [ -n "$files" ] || usage_error "No test matches '$name'."
    [[ $name != [[:upper:]]* ]] || excluded=long
    method=${name#"${name%%#*}"}
    for file in $files; do
      echo "selected $file$method"
      is_unit_test "$file" || only_unit_tests=false
      case $file in
        *.java) classes="$classes,${file#*/src/test/java/}$method" modules="$modules,${file%%/src/test/*}" ;;
        web/e2e/test/model.test.ts) model_files=${file#web/} ;;
        web/e2e/*) browser_files="$browser_files ${file#web/}" ;;
        *) unit_files="$unit_files ${file#web/}" ;;
      esac
    done
  done
  ! has_tier long || excluded='' web_tags='' browser_tags=''

  local filter=("-Dtest=${classes#,}" "-Dtests.excluded=$excluded" -Dsurefire.failIfNoSpecifiedTests=false)
  if $only_unit_tests && [ "$repeat" = 1 ]; then
    enqueue java - - 0 build_and_run_unit_tests -pl "${modules#,}" -am "${filter[@]}"
    return
  fi

  enqueue web-build - - 0 ./kodama build web
  [ -z "$model_files$browser_files" ] || modules="$modules,server"
  [ -z "$modules" ] || enqueue java-build web-build - 0 build_changes -DskipTests -pl "${modules#,}" -am package
  if [ -n "$model_files$browser_files" ]; then
    enqueue class-archive java-build - 0 archive_classes
    built=class-archive
  fi
  # Any selected test may start a cluster.
  [ -z "$classes" ] || suite java "$built" cluster 0 java_tests -pl "${modules#,}" -am "${filter[@]}"
  # shellcheck disable=SC2086  # word splitting is intended
  {
    [ -z "$unit_files" ] || suite web-unit web-build - 0 web_tests $unit_files $web_tags
    [ -z "$model_files" ] || suite web-model "$built" - 0 model_tests $web_tags
    [ -n "$browser_files" ] || return 0
    if $slow; then
      suite browser-slow "$built" cluster 0 slow_browser_tests $browser_files
    else
      suite browser "$built" cluster 0 browser_tests $browser_files $browser_tags --pass-with-no-tests
    fi
  }
}
