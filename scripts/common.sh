# Shared by ./chancery and the scripts in this directory: finds a JDK and builds the application.
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
app_module=$root/distribution
app_home=$root/target/app # laid out like the distribution
version=$(sed -n 's|.*<revision>\(.*\)</revision>.*|\1|p' "$root/pom.xml")

# Exit code 2 means "could not run"; 1 would be a negative verdict.
die() { echo "chancery: $*" >&2; exit "${failure_code:-2}"; }

# A JDK of version 25 or newer: JAVA_HOME first, then PATH, then the usual directories, newest first.
jdk_version() { "$1/bin/javac" -version 2>&1 | sed -n 's/^javac \([0-9]*\).*/\1/p'; }
find_jdk() {
  local candidate version best= best_version=24
  if [ -n "${JAVA_HOME:-}" ] && [ -x "$JAVA_HOME/bin/javac" ] && [ "$(jdk_version "$JAVA_HOME")" -ge 25 ]; then
    echo "$JAVA_HOME"; return
  fi
  for candidate in "$(readlink -f "$(command -v javac 2>/dev/null || true)" 2>/dev/null | sed 's|/bin/javac$||')" \
      /usr/lib/jvm/* /opt/java/* /opt/jdk* "$HOME"/.sdkman/candidates/java/* "$HOME"/.jdks/* \
      /Library/Java/JavaVirtualMachines/*/Contents/Home; do
    [ -x "$candidate/bin/javac" ] || continue
    version=$(jdk_version "$candidate")
    if [ -n "$version" ] && [ "$version" -gt "$best_version" ]; then best=$candidate; best_version=$version; fi
  done
  [ -n "$best" ] || die "needs a JDK 25 or newer; install Temurin 25 from https://adoptium.net or your distribution's openjdk-25-jdk, or set JAVA_HOME."
  echo "$best"
}

JAVA_HOME=$(find_jdk)
export JAVA_HOME

maven() { (cd "$root" && drop_deleted_pack_files && ./mvnw -B "$@"); }
# Maven never removes its copy of a deleted resource, so the file would remain part of its pack.
drop_deleted_pack_files() {
  local copies=process-models/target/classes/org/chancery/packs file
  [ -d "$copies" ] || return 0
  find "$copies" -type f | while read -r file; do
    [ -e "process-models/${file#"$copies"/}" ] || rm -f "$file" process-models/target/*.jar
  done
}

# Prints the directories of a Maven module and of its modules at any depth, relative to the repository.
list_modules() {
  local child
  echo "${1#./}"
  for child in $(sed -n 's|.*<module>\(.*\)</module>.*|\1|p' "$root/$1/pom.xml"); do list_modules "$1/$child"; done
}

# Searches a path in every module that has it: TOP_MODULE PATH [FIND EXPRESSION].
find_in_modules() (
  cd "$root"
  for module in $(list_modules "$1"); do
    [ ! -e "$module/$2" ] || find "$module/$2" "${@:3}"
  done
)

# Prints the test sources that a module's directory or a class name stands for, one path a line.
test_sources() {
  if [ -f "$root/$1/pom.xml" ]; then
    find_in_modules "${1%/}" src/test/java -name '*Test.java' -o -name '*IT.java'
  else
    find_in_modules . src/test/java -path "*/${1//.//}.java"
  fi
}

# Unpacks the packaged application and its start scripts into a new directory.
install_app() {
  mkdir -p "$1" && cp -R "$app_module/src/main/bin" "$1/bin" &&
    "$JAVA_HOME/bin/java" -Djarmode=tools -jar "$app_module"/target/*-"$version".jar extract \
      --destination "$1/lib" --application-filename chancery.jar --libraries dependencies >/dev/null &&
    cp -R "$app_module/target/features" "$1/lib/features"
}

# Whether the build is newer than all sources.
is_built() {
  [ -f "$app_home/lib/chancery.jar" ] || return 1
  local module manifest sources=()
  for manifest in "$root"/process-models/*/pack.json; do sources+=("${manifest%/*}"); done
  for module in $(list_modules .); do
    sources+=("$root/$module"/{pom.xml,src/main})
  done
  [ -z "$(find "${sources[@]}" -newer "$app_home/lib/chancery.jar" -type f -not -path '*/frontend/generated/*' \
    -print -quit 2>/dev/null)" ]
}

# Builds if necessary, or if Maven options are given. Reports to standard error, so that output can be redirected.
build() {
  if [ $# = 0 ] && is_built; then return; fi
  echo "Building Chancery (the first time takes a few minutes: dependencies are fetched once) …"
  local log=$root/target/build.log
  mkdir -p "$root/target" || die "cannot write to $root"
  if ! maven -DskipTests -Dspotless.check.skip=true "$@" package 2>&1 | tee "$log" | progress; then
    tail -n 40 "$log" || true
    die "the build failed; its whole output is in $log"
  fi
  rm -rf "$app_home" && install_app "$app_home" || die "cannot unpack the application into $app_home"
  echo "Built."
} >&2

# One line per module and a running count of fetched files, so that nobody wonders whether it hangs.
progress() {
  awk '/^\[INFO\] Building Chancery/ { sub(/^\[INFO\] /, ""); print "  " $0; fflush() }
       /^Downloaded from/ { if (++n % 100 == 0) { print "  … " n " files fetched"; fflush() } }
       /^\[ERROR\]/ { print; fflush() }'
}
