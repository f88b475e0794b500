/// A time zone's offsets from UTC. Times are in seconds since 1970, and offsets in seconds east of
/// UTC. Foundation's named zones need ICU, which the daemons do not link.
package struct ZoneRules: Hashable, Sendable {
    private struct Transition: Hashable, Sendable {
        let time: Int64
        let offset: Int64
    }

    private struct Daylight: Hashable, Sendable {
        let offset: Int64
        let start: YearlyTime
        let end: YearlyTime
    }

    /// The POSIX TZ string that applies after the last transition, such as
    /// `CET-1CEST,M3.5.0,M10.5.0/3`.
    package let rule: String
    package let standardOffset: Int64
    private var daylight: Daylight?
    private var transitions: [Transition] = []

    /// Parses a POSIX TZ string, as described in tzset(3). Dates must have the form `Mm.w.d`.
    package init?(rule: String) {
        let parts = rule.split(separator: ",")
        guard var names = parts.first, let west = Self.seconds(Self.takeOffset(&names)) else {
            return nil
        }
        self.rule = rule
        standardOffset = -west
        if parts.count == 1, names.isEmpty { return }
        let text = Self.takeOffset(&names)
        let summer: Int64? = text.isEmpty ? west - 3_600 : Self.seconds(text)
        guard parts.count == 3, let summer, let start = YearlyTime(parts[1]),
            let end = YearlyTime(parts[2])
        else { return nil }
        daylight = Daylight(offset: -summer, start: start, end: end)
    }

    /// Parses a zone file of version 2 or later, as described in tzfile(5).
    package static func parse(file bytes: [UInt8]) -> ZoneRules? {
        guard let old = Block(bytes, at: 0, timeBytes: 4),
            let block = Block(bytes, at: old.end, timeBytes: 8), bytes.last == 10
        else { return nil }
        let footer = bytes[block.end...].dropFirst().dropLast()
        guard var zone = ZoneRules(rule: String(decoding: footer, as: UTF8.self)) else {
            return nil
        }
        let indexes = block.start + block.times * 8
        for index in 0..<block.times {
            let kind = Int(bytes[indexes + index])
            guard kind < block.types else { return nil }
            let time = Block.number(bytes, at: block.start + index * 8, count: 8)
            let offset = Block.number(bytes, at: indexes + block.times + kind * 6, count: 4)
            zone.transitions.append(
                Transition(
                    time: Int64(bitPattern: time), offset: Int64(Int32(truncatingIfNeeded: offset)))
            )
        }
        return zone
    }

    /// Whether `text` has the form of an IANA name. This excludes paths that leave the zone
    /// directory, and `localtime`, which differs between nodes.
    package static func isName(_ text: String) -> Bool {
        guard text.utf8.count <= 64 else { return false }
        return text.split(separator: "/", omittingEmptySubsequences: false).allSatisfy { part in
            guard part.first?.isUppercase == true, part.allSatisfy(\.isASCII) else { return false }
            return part.allSatisfy { $0.isLetter || $0.isNumber || "_+-".contains($0) }
        }
    }

    package func offset(at time: Int64) -> Int64 {
        if let next = transitions.firstIndex(where: { $0.time > time }) {
            return transitions[max(next - 1, 0)].offset
        }
        guard let daylight else { return standardOffset }
        // The year can be wrong on New Year's Day, when no rule changes the offset.
        let year: Int64 = 1_970 + time / 31_556_952
        let start = daylight.start.localTime(in: year) - standardOffset
        let end = daylight.end.localTime(in: year) - daylight.offset
        let isSummer = start < end ? (start..<end).contains(time) : !(end..<start).contains(time)
        return isSummer ? daylight.offset : standardOffset
    }

    /// Converts a local time. A repeated time is its first occurrence, and a skipped time moves
    /// forward by the length of the gap.
    package func time(ofLocal local: Int64) -> Int64 {
        let before = offset(at: local - 86_400)
        let after = offset(at: local + 86_400)
        if offset(at: local - before) == before { return local - before }
        return offset(at: local - after) == after ? local - after : local - before
    }

    /// Removes an abbreviation and the offset after it, and returns the offset.
    private static func takeOffset(_ text: inout Substring) -> Substring {
        if text.first == "<" {
            text = text.drop(while: { $0 != ">" }).dropFirst()
        } else {
            text = text.drop(while: \.isLetter)
        }
        let offset = text.prefix(while: { !$0.isLetter && $0 != "<" })
        text = text.dropFirst(offset.count)
        return offset
    }

    /// Parses `[+-]h[:mm[:ss]]`.
    fileprivate static func seconds(_ text: Substring) -> Int64? {
        let isNegative = text.first == "-"
        let parts = text.dropFirst(isNegative ? 1 : 0).split(separator: ":")
        guard (1...3).contains(parts.count) else { return nil }
        let units: [Int64] = [3_600, 60, 1]
        var total: Int64 = 0
        for (part, unit) in zip(parts, units) {
            guard let count = UInt8(part) else { return nil }
            total += Int64(count) * unit
        }
        return isNegative ? -total : total
    }
}

/// `Mm.w.d[/time]`: weekday d (0 is Sunday) in week w (5 is the last) of month m.
private struct YearlyTime: Hashable, Sendable {
    let month: Int64
    let week: Int64
    let weekday: Int64
    let seconds: Int64

    init?(_ text: Substring) {
        let parts = text.dropFirst().split(separator: "/")
        guard text.first == "M", let date = parts.first else { return nil }
        let fields: [Int64] = date.split(separator: ".").compactMap { Int64($0) }
        guard fields.count == 3, (1...12).contains(fields[0]), (1...5).contains(fields[1]),
            (0...6).contains(fields[2]),
            let time = ZoneRules.seconds(parts.count > 1 ? parts[1] : "2")
        else { return nil }
        (month, week, weekday, seconds) = (fields[0], fields[1], fields[2], time)
    }

    func localTime(in year: Int64) -> Int64 {
        let first = Self.firstDay(of: month, year)
        // 1970-01-01 was a Thursday.
        let firstWeekday: Int64 = (first + 4) % 7
        var day: Int64 = first + (week - 1) * 7
        day += (weekday + 7 - firstWeekday) % 7
        if day >= Self.firstDay(of: month + 1, year) { day -= 7 }
        return day * 86_400 + seconds
    }

    /// Days since 1970. Years are counted from March, so that the leap day comes last.
    private static func firstDay(of month: Int64, _ year: Int64) -> Int64 {
        let years: Int64 = month > 2 ? year : year - 1
        let months: Int64 = month > 2 ? month - 3 : month + 9
        let leapDays: Int64 = years / 4 - years / 100 + years / 400
        let days: Int64 = (153 * months + 2) / 5
        return years * 365 + leapDays + days - 719_468
    }
}

/// The position of a data block in a zone file, from the header before it.
private struct Block {
    let start: Int
    let end: Int
    let times: Int
    let types: Int

    init?(_ bytes: [UInt8], at header: Int, timeBytes: Int) {
        guard header + 44 <= bytes.count, bytes[header...].starts(with: "TZif".utf8) else {
            return nil
        }
        // UT flags, standard flags, leap seconds, transitions, types and characters.
        let sizes: [Int] = [1, 1, timeBytes + 4, timeBytes + 1, 6, 1]
        var counts: [Int] = []
        var position = header + 44
        for (index, size) in sizes.enumerated() {
            let field: Int = header + 20 + index * 4
            counts.append(Int(Self.number(bytes, at: field, count: 4)))
            position += counts[index] * size
        }
        guard position <= bytes.count else { return nil }
        (start, end, times, types) = (header + 44, position, counts[3], counts[4])
    }

    static func number(_ bytes: [UInt8], at start: Int, count: Int) -> UInt64 {
        var value: UInt64 = 0
        for byte in bytes[start..<start + count] { value = value << 8 | UInt64(byte) }
        return value
    }
}
