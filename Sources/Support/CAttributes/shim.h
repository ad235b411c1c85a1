/* Swift's module of glibc lacks xattr(7). */
#include <sys/xattr.h>
