"""Restores ConfigParser.readfp for gsyncd. GlusterFS 11.1 calls it (gsyncdconfig.py), but Python 3.12 removed it."""
import configparser

if not hasattr(configparser.RawConfigParser, "readfp"):
    setattr(configparser.RawConfigParser, "readfp", configparser.RawConfigParser.read_file)
