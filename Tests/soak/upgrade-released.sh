# A rolling upgrade under load from the programs and units of 6a0acda, the oldest release: halfway, back, then all the way.
RELEASED=$(Tests/released 6a0acda) || exit 1
. Tests/soak/upgrade.sh
