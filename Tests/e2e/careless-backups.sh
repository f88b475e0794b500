# The careless operator saves files by rename, takes sets down and migrates, while backing up, pruning and repeating plugin calls.
# Every complete backup restores to what clients wrote, retention keeps the last good backup, and no live claim loses a file.
PART=backups
. Tests/e2e/careless.sh
