/* What Swift's module of glibc leaves out. Two functions (of 2.29 and 2.34, see posix_spawn(3)) its
   headers only show to programs which ask for GNU's extensions. */
#include <execinfo.h>
#include <fcntl.h>
#include <linux/stat.h>
#include <spawn.h>
#include <stdbool.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int posix_spawn_file_actions_addchdir_np(posix_spawn_file_actions_t *actions, const char *path);
int posix_spawn_file_actions_addclosefrom_np(posix_spawn_file_actions_t *actions, int from);

/* Swift calls no function with a variable number of arguments. */
static inline int set_dumpable(int is_dumpable) {
    return prctl(PR_SET_DUMPABLE, is_dumpable, 0, 0, 0);
}

/* When a file was created; false if its file system does not record that. See statx(2). */
static inline bool birth_time(const char *path, struct timespec *time) {
    struct statx status;
    if (syscall(SYS_statx, AT_FDCWD, path, 0, STATX_BTIME, &status) != 0) return false;
    time->tv_sec = status.stx_btime.tv_sec;
    time->tv_nsec = status.stx_btime.tv_nsec;
    return status.stx_mask & STATX_BTIME;
}
