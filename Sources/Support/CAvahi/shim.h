/* One module over both libraries: they share avahi-common's headers, and Clang gives a declaration
   that two modules include to either of them, differently from build to build. */
#if !__has_include(<avahi-client/client.h>) || !__has_include(<avahi-core/core.h>)
#error "Avahi's headers are missing: install libavahi-client-dev and libavahi-core-dev"
#endif
#include <avahi-client/client.h>
#include <avahi-client/lookup.h>
#include <avahi-client/publish.h>
#include <avahi-core/core.h>
#include <avahi-core/log.h>
#include <avahi-core/lookup.h>
#include <avahi-core/publish.h>
#include <avahi-common/alternative.h>
#include <avahi-common/error.h>
#include <avahi-common/malloc.h>
#include <avahi-common/thread-watch.h>
#include <avahi-common/timeval.h>
