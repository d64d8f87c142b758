/**
 * Reads the JSON and YAML files of other tools, whose structure is not known in advance. Both formats are read as a {@link
 * dev.quorate.adapter.document.PlainValue}.
 *
 * <p>JSON is read with Jackson's streaming parser only, because its object mapper takes long to load. YAML is converted in the
 * package of the cluster file, because SnakeYAML is confined to that package.
 */
@NullMarked
package dev.quorate.adapter.document;

import org.jspecify.annotations.NullMarked;
