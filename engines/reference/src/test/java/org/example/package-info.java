/// Plugins as users write them.
@org.jspecify.annotations.NullMarked
package org.example;

