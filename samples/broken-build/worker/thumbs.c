#include <stdio.h>

int main(void) { return puts("no pictures are waiting") < 0; }
