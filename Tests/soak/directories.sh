# A replica 3 volume with 1,000 directories grows, rebalances and shrinks under a client, ROUNDS times (10).
for round in $(seq "${ROUNDS:-10}"); do
    echo "round $round"
    DIRECTORIES=1000 CASES='^replica$' Tests/e2e/run Tests/e2e/directories.sh || exit 1
done
