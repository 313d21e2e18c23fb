package org.chancery.features.city.importer;

/**
 * Identifies an object in an imported file, so that a user can find and repair it.
 *
 * @param row a line or feature number, or an element such as {@code way/12}
 * @param id the object's id; empty if it has none
 * @param name the object's name; empty if it has none
 */
public record RowSource(String row, String id, String name) {

    public RowSource {
        row = CityImportException.quote(row);
        id = CityImportException.quote(id);
        name = CityImportException.quote(name);
    }
}
