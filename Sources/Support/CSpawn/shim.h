/* What Swift's module of glibc leaves out. Two functions (of 2.29 and 2.34, see posix_spawn(3)) its
   headers only show to programs which ask for GNU's extensions. */
#include <execinfo.h>
#include <spawn.h>
#include <sys/prctl.h>

int posix_spawn_file_actions_addchdir_np(posix_spawn_file_actions_t *actions, const char *path);
int posix_spawn_file_actions_addclosefrom_np(posix_spawn_file_actions_t *actions, int from);

/* Swift calls no function with a variable number of arguments. */
static inline int set_dumpable(int is_dumpable) {
    return prctl(PR_SET_DUMPABLE, is_dumpable, 0, 0, 0);
}
