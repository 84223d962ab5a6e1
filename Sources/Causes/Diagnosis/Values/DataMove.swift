/// The copy of a stopped container's data onto the mount that its successor gets.
package struct DataMove: Equatable, Sendable {
  /// The data folder of the old container, and that of the new one.
  package let source: String
  package let target: String
  /// The volume from which the data is copied, and which keeps it afterwards.
  package let volume: String
  /// The data's path within that volume; nil if the volume has yet to be filled from the container.
  package let folder: String?

  package init(source: String, target: String, volume: String, folder: String?) {
    self.source = source
    self.target = target
    self.volume = volume
    self.folder = folder
  }
}

extension Remedy {
  package var dataMove: DataMove? {
    for case .moveData(let move) in operations.map(\.action) { return move }
    return nil
  }
}
