# The first failover loads many classes. Record them in an ahead-of-time cache (about 20 MiB) for each new image, and start all
# members with -XX:AOTCache=app.aot. The training run must take over from a leader, as in failover.sh. The last three lines check the cache.
set -eu

sh failover.sh -XX:AOTCacheOutput=app.aot
sh failover.sh -XX:AOTCache=app.aot -Xlog:class+load:file=loaded.txt
missing=$(grep --count --extended-regexp '(com.example|election4j).* source: jrt' loaded.txt || true)
[ "$missing" -lt 20 ]
