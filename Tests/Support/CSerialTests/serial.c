// Makes a plain `swift test` run one test at a time. Swift Testing would start all tests at once, and
// those that wait for real programs would miss their deadlines on a machine with few cores. A package
// manifest cannot pass --no-parallel, so the limit is set here, before the test runner reads it.
#include <stdlib.h>

__attribute__((constructor)) static void run_tests_one_at_a_time(void) {
    setenv("SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH", "1", 0);
}
