# The same as repository.sh, on Debian 13.
# Needs up to 5400 s.
SUITE=trixie
. Tests/soak/repository.sh
