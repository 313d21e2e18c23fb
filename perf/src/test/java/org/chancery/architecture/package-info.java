/**
 * The architecture rules of all modules. They are in the module that is built last, so that the classes of the whole
 * repository are read only once.
 */
package org.chancery.architecture;
