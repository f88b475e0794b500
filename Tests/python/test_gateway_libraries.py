"""Tests packaging/ganesha against a fake of Ganesha and libgfapi. Needs a C compiler."""
import ctypes
import errno
import os
import stat
import subprocess
import tempfile
import unittest
from unittest import mock

SOURCES = os.path.dirname(os.path.abspath(__file__)) + "/../../packaging/ganesha"
DELAY, IN_GRACE = 10008, 10095
FAKE = """
#include <errno.h>
#include <stdio.h>
#include <sys/stat.h>
int glfs_set_xlator_option(char *volume, char *xlator, char *key, char *value) {
    return sprintf(volume, "%s.%s=%s", xlator, key, value) < 0;
}
int glfs_init(char *volume) { return *volume ? 0 : -1; }
int nfs4_op_putfh(void *request, void *compound, void *response) { return 0; }
int posix2fsal_error(int error) { return error; }
long fsal_start_io() { return posix2fsal_error(ENOTCONN); }

// A file that has migrated. `mode` is 0 if it is deleted, and -1 if its set is down.
// md-cache answers lookups of a regular file.
struct file { int mode, is_found, is_open, has_owner, lost_locks; };
static int reach(struct file *file) { errno = ENOENT; return file->is_found ? 1 : -1; }
int glfs_h_getattrs(void *volume, struct file *file, struct stat *status) {
    if (file->mode < 0) return errno = ENOTCONN, -1;
    file->is_found = S_ISLNK(file->mode);
    status->st_mode = file->mode;
    errno = EIO;
    return file->mode ? 0 : -1;
}
void *glfs_h_open(void *volume, struct file *file) { file->is_open = 1; return file; }
long glfs_fgetxattr(struct file *file) { file->is_found = 1; return -1; }
int glfs_close(struct file *file) { file->is_open = 0; file->lost_locks = !file->has_owner; return 0; }
int glfs_fd_set_lkowner(struct file *file) { errno = EBADF; return file ? !(file->has_owner = 1) : -1; }
int glfs_h_stat(void *volume, struct file *file) { return reach(file); }
int glfs_h_getxattrs(void *volume, struct file *file) { return reach(file); }
int glfs_h_readlink(void *volume, struct file *file) { return reach(file); }
long glfs_h_acl_get(int *empty_replies, struct file *file) {
    if (empty_replies) return errno = 0, (*empty_replies)-- <= 0;
    return reach(file) > 0;
}
"""


class LibraryTests(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        fake, library, table = (f"{directory.name}/{name}" for name in ("fake.so", "library.so", "holds"))
        build = ["cc", "-shared", "-fPIC", "-Wl,--no-as-needed", "-o"]
        subprocess.run([*build, fake, "-xc", "-"], input=FAKE.encode(), check=True)
        subprocess.run([*build, library, SOURCES + "/wrapper.c", SOURCES + "/hold.c", fake], check=True)
        with open(table, "wb") as file:
            file.truncate(2 * 65536)
        with mock.patch.dict(os.environ, GD2_HOLDS=table):
            self.library = ctypes.CDLL(library, use_errno=True)

    def putfh(self, export):
        handle, response = ctypes.create_string_buffer(bytes([0, 0, 0, export])), (ctypes.c_int * 4)()
        self.library.nfs4_op_putfh((ctypes.c_uint64 * 3)(22, 4, ctypes.addressof(handle)), None, response)
        return response[2]

    def test_writes_bypass_write_behind(self):
        volume = ctypes.create_string_buffer(100)
        self.assertEqual((self.library.glfs_init(volume), volume.value), (0, b"*-write-behind.pass-through=true"))

    def test_a_migrated_file_is_found_and_a_deleted_one_is_not(self):
        for name in ("stat", "acl_get", "getxattrs", "readlink"):
            for mode in (stat.S_IFREG, stat.S_IFLNK, 0):
                with self.subTest(call=name, mode=oct(mode)):
                    file = (ctypes.c_int * 5)(mode)
                    result = getattr(self.library, "glfs_h_" + name)(None, file, None, None, None)
                    self.assertEqual(result > 0, mode != 0)
                    self.assertEqual(ctypes.get_errno(), errno.ENOENT)
                    self.assertEqual((file[2], file[4]), (0, 0))

    def test_a_file_on_a_lost_set_is_not_stale(self):
        self.assertEqual(self.library.glfs_h_stat(None, (ctypes.c_int * 5)(-1), None), -1)
        self.assertEqual(ctypes.get_errno(), errno.ENOTCONN)

    def test_a_reply_without_an_acl_is_no_invalid_request(self):
        for empty_replies, result, error in (1, 1, 0), (2, 0, errno.ENOTCONN):
            self.assertEqual(self.library.glfs_h_acl_get(ctypes.byref(ctypes.c_int(empty_replies)), None, 0x8000), result)
            self.assertEqual(ctypes.get_errno(), error)

    def test_lost_bricks_hold_one_export_and_are_no_lock_conflict(self):
        for export, status in ((1, IN_GRACE), (2, DELAY)):
            self.assertEqual(self.putfh(export), 0)
            if status == IN_GRACE:
                self.assertEqual(self.library.glfs_fd_set_lkowner(None, None, 0), errno.EBADF)
            self.assertEqual(self.library.posix2fsal_error(errno.EAGAIN), errno.EAGAIN)
            self.assertEqual(self.library.posix2fsal_error(errno.ENOTCONN), status)
            self.assertEqual(self.putfh(export), DELAY)

    def test_a_failed_open_for_a_lock_is_no_conflict(self):
        self.putfh(1)
        self.assertEqual(self.library.fsal_start_io(*[None] * 10), IN_GRACE)
        self.assertEqual(self.library.posix2fsal_error(errno.ENOTCONN), DELAY)
