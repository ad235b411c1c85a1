// Swift's Glibc module lacks mallopt and malloc_trim.
#include <malloc.h>
