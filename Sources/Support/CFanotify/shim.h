/* Swift's module of glibc has neither fanotify(7) nor name_to_handle_at(2). */
#include <fcntl.h>
#include <sys/fanotify.h>
#include <sys/syscall.h>
#include <unistd.h>

/* A group that an ordinary user may have, since Linux 5.13. Its events name a directory and a file. */
static inline int open_read_events(void) {
    return fanotify_init(FAN_CLASS_NOTIF | FAN_REPORT_DFID_NAME | FAN_NONBLOCK | FAN_CLOEXEC, O_RDONLY);
}

static inline int watch_reads(int group, const char *directory) {
    return fanotify_mark(
        group, FAN_MARK_ADD | FAN_MARK_ONLYDIR | FAN_MARK_DONT_FOLLOW,
        FAN_ACCESS | FAN_CLOSE_NOWRITE | FAN_MOVED_TO | FAN_EVENT_ON_CHILD, AT_FDCWD, directory);
}

/* Fills a `struct file_handle`. The flag AT_HANDLE_FID of Linux 6.5 also serves file systems that
   cannot be exported; older kernels refuse it. */
static inline int get_handle(const char *path, void *handle) {
    int mount;
    return syscall(SYS_name_to_handle_at, AT_FDCWD, path, handle, &mount, 0x200) == 0
        ? 0 : syscall(SYS_name_to_handle_at, AT_FDCWD, path, handle, &mount, 0);
}
