# A rolling upgrade under load from the programs and units of 388ab1b4, the last release: halfway, back, then all the way.
RELEASED=$(Tests/released 388ab1b4) || exit 1
. Tests/soak/upgrade.sh
