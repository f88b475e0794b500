# A rolling upgrade under load from the programs and units of 8273daf0 (store schema 3): halfway, back, then all the way.
RELEASED=$(Tests/released 8273daf0) || exit 1
. Tests/soak/upgrade.sh
