/**
 * Generated disasters. A seed gives a {@link Scenario}; an {@link Incident} applies its faults to a cluster on a {@link Site} while
 * {@link Clients} write and watch; an {@link Operator} follows {@code recover} literally; {@link Rules} judges the result.
 */
package dev.quorate.feature.rescue.disasters;
