# On the class path the library needs only java.base (about 60 MiB uncompressed).
set -eu

jlink --add-modules java.base --exclude-files='glob:**.debuginfo' --output runtime
runtime/bin/java --class-path 'lib/*' com.example.app.Main
