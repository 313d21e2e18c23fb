/** The page that imports a city from a file. */
package org.chancery.features.city.console.importer;
