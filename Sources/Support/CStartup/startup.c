// Before main, Swift's runtime looks for its crash reporter beside argv[0]. For a program that was found
// through PATH, that is the current directory. The search would block while that directory's file server
// is away, and a crash would run a file that anybody with access to the share can put there.

#include <string.h>
#include <sys/auxv.h>

// The priority puts this before the runtime's own constructors.
__attribute__((constructor(101))) static void name_program_by_path(int count, char **arguments) {
    char *path = (char *)getauxval(AT_EXECFN);
    if (count > 0 && path && !strchr(arguments[0], '/')) arguments[0] = path;
}
